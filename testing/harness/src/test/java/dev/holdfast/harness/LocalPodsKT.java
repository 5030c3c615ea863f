package dev.holdfast.harness;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** A Deployment of two kube-schedulers that elect a leader, each pod as a process. */
@Tag("full")
@ControlPlane(scheduler = Scheduler.MANUAL)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LocalPodsKT {
    private static final String DEPLOYMENT =
            """
            apiVersion: v1
            kind: Namespace
            metadata: {name: second}
            ---
            apiVersion: v1
            kind: ServiceAccount
            metadata: {name: scheduler, namespace: second}
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRoleBinding
            metadata: {name: second-scheduler}
            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "system:kube-scheduler"}
            subjects: [{kind: ServiceAccount, name: scheduler, namespace: second}]
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRoleBinding
            metadata: {name: second-scheduler-volumes}
            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "system:volume-scheduler"}
            subjects: [{kind: ServiceAccount, name: scheduler, namespace: second}]
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: RoleBinding
            metadata: {name: lease, namespace: second}
            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: admin-of-leases}
            subjects: [{kind: ServiceAccount, name: scheduler, namespace: second}]
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRole
            metadata: {name: admin-of-leases}
            rules: [{apiGroups: [coordination.k8s.io], resources: [leases], verbs: [get, create, update]}]
            ---
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: scheduler, namespace: second}
            data:
              scheduler.yaml: |
                apiVersion: kubescheduler.config.k8s.io/v1
                kind: KubeSchedulerConfiguration
                clientConnection:
                  kubeconfig: ""
                leaderElection:
                  leaderElect: true
                  resourceName: second
                  resourceNamespace: second
                  leaseDuration: 3s
                  renewDeadline: 2s
                  retryPeriod: 1s
                profiles: [{schedulerName: second}]
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: scheduler, namespace: second}
            spec:
              selector: {app: scheduler}
              ports: [{port: 443, targetPort: https}]
            ---
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: scheduler, namespace: second}
            spec:
              replicas: 2
              selector: {matchLabels: {app: scheduler}}
              template:
                metadata: {labels: {app: scheduler}}
                spec:
                  serviceAccountName: scheduler
                  containers:
                  - name: main
                    image: registry.k8s.io/kube-scheduler:v1.37.2
                    command: [kube-scheduler, --config=/etc/scheduler/scheduler.yaml]
                    ports: [{name: https, containerPort: 10259}]
                    readinessProbe: {httpGet: {path: /readyz, port: https, scheme: HTTPS}}
                    volumeMounts: [{name: configuration, mountPath: /etc/scheduler}]
                  volumes: [{name: configuration, configMap: {name: scheduler}}]
            """;

    /** The API server calls the Service, and finds that it trusts no certificate there. */
    private static final String HOOK =
            """
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingWebhookConfiguration
            metadata: {name: second}
            webhooks:
            - name: scheduler.second.svc
              admissionReviewVersions: [v1]
              sideEffects: None
              clientConfig: {service: {name: scheduler, namespace: second, path: /hook}}
              namespaceSelector: {matchLabels: {hooked: "true"}}
              rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [configmaps]}]
            """;

    private final Cluster cluster;
    private final Path folder;
    private final List<LocalPod> pods;

    LocalPodsKT(Cluster cluster, @TempDir Path folder) throws IOException {
        this.cluster = cluster;
        this.folder = folder;
        cluster.addNodes("a", 1);
        apply(DEPLOYMENT);
        this.pods = cluster.runDeployment("second", "scheduler", List.of());
    }

    private void apply(String objects) throws IOException {
        Path file = Files.writeString(folder.resolve("objects.yaml"), objects);
        cluster.kubectl("apply", "-f", file.toString()).orThrow();
    }

    private void awaitScheduled(String name) {
        var set =
                cluster.createStatefulSet(
                        StatefulSetSpec.of(cluster.namespace(), name, 1).scheduledBy("second"));
        assertThat(cluster.awaitPlacement(set)).hasSize(1);
    }

    @Test
    void podsUseTheSamePortsAndEachTakesOverWhenTheOtherIsKilled() {
        assertThat(pods).hasSize(2);
        for (LocalPod pod : pods) {
            pod.kill();
            assertThat(pod.isReady()).isFalse();
            awaitScheduled(pod.name());
            pod.start();
        }
        assertThat(pods).allMatch(LocalPod::isReady);
    }

    @Test
    void podsHaveTheRightsOfTheirServiceAccountOnly() {
        assertThat(cluster.logs("scheduler-0-main"))
                .contains("configmaps \"extension-apiserver-authentication\" is forbidden: User")
                .contains("system:serviceaccount:second:scheduler");
    }

    @Test
    void theApiServerReachesThemByTheirService() throws IOException {
        apply(HOOK);
        String namespace = cluster.namespace();
        cluster.kubectl("label", "namespace", namespace, "hooked=true").orThrow();

        cluster.await(
                () ->
                        cluster.kubectl(
                                        "create",
                                        "configmap",
                                        "x",
                                        "-n",
                                        namespace,
                                        "--dry-run=server")
                                .errors()
                                .contains("certificate"),
                "a connection to the pods");
        pods.forEach(LocalPod::kill);
        assertThat(cluster.kubectl("create", "configmap", "x", "-n", namespace).errors())
                .contains("no ready pod");
        pods.forEach(LocalPod::start);
    }
}
