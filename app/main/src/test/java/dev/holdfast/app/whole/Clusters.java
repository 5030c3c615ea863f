package dev.holdfast.app.whole;

import static dev.holdfast.app.whole.Workload.daemonSet;
import static dev.holdfast.app.whole.Workload.deployment;
import static dev.holdfast.app.whole.Workload.statefulSet;

import dev.holdfast.app.whole.Cluster.Storage;

/** Three made-up clusters, with the labels and the usual values of their charts. */
final class Clusters {
    private static final String ONE_MAY_GO = "maxUnavailable: 1";

    private Clusters() {}

    /** A managed cluster in three zones, set up for availability. */
    static Cluster cloud() {
        Cluster cluster =
                new Cluster(Storage.CLOUD_DISKS).workers("a1 a2 a3 a4 b1 b2 b3 b4 c1 c2 c3 c4");
        common(cluster, "a4", "c4");
        vault(cluster, "raft", "a2 b2 c2");
        postgres(cluster, cloudNativePg().claim(), "a1 b2 c3");
        return cluster.everywhere(
                        daemonSet("kube-system/aws-node", "amazon-k8s-cni")
                                .hostPaths("/opt/cni/bin", "/var/run/aws-node"))
                .everywhere(
                        daemonSet("kube-system/ebs-csi-node", "aws-ebs-csi-driver")
                                .hostPaths("/var/lib/kubelet", "/dev"))
                .run(prometheus().claim(), "a1 b1")
                .run(alertmanager().emptyDir(), "a2 c2")
                .run(grafana().emptyDir(), "b4")
                .file(
                        "loki",
                        "loki",
                        "config.yaml",
                        "common:\n  replication_factor: 3\nschema_config:\n  configs:\n  - store: tsdb\n    object_store: s3\n")
                .run(loki("StatefulSet", "write").claim().budget(ONE_MAY_GO), "a1 b1 c1")
                .run(loki("StatefulSet", "backend").claim().budget(ONE_MAY_GO), "a4 b4 c1")
                .run(loki("ReplicaSet", "read").emptyDir().budget(ONE_MAY_GO), "a2 b3 c4")
                .run(
                        statefulSet("loki/loki-chunks-cache", "memcached")
                                .chart("loki", "loki")
                                .labels("~component: memcached-chunks-cache"),
                        "c4")
                .run(redis("node").budget(ONE_MAY_GO), "a3 b3 c3")
                .run(
                        statefulSet("shop/queue-server", "rabbitmq")
                                .labels("~name: queue, ~component: rabbitmq, ~part-of: rabbitmq")
                                .claim(),
                        "a3 b1 c2")
                .run(
                        bitnami("sso", "postgresql")
                                .labels("~component: primary")
                                .budget(ONE_MAY_GO),
                        "b3")
                .run(
                        statefulSet("sso/keycloak", "bitnami/keycloak")
                                .chart("keycloak", "keycloak")
                                .labels("~component: keycloak")
                                .emptyDir(),
                        "a3 b4")
                .run(application("gitea"), "c1")
                .run(application("n8n"), "a4");
    }

    /** A data centre with kubeadm and Rook, and no zones. Most values are the charts' defaults. */
    static Cluster rook() {
        Cluster cluster =
                new Cluster(Storage.ROOK).controlPlane("cp1 cp2 cp3").workers("w1 w2 w3 w4 w5 w6");
        common(cluster, "w5", "w6");
        ceph(cluster);
        vault(cluster, "raft", "w1 w3 w5");
        postgres(cluster, cloudNativePg().claim(), "w2 w4 w6");
        return cluster.everywhere(
                        daemonSet("kube-system/cilium", "cilium")
                                .hostPaths("/var/run/cilium", "/sys/fs/bpf"))
                .run(prometheus().claim(), "w4")
                .run(alertmanager().emptyDir(), "w6")
                .run(grafana().claim(), "w2")
                .file("loki", "loki", "config.yaml", "common:\n  replication_factor: 1\n")
                .run(loki("StatefulSet", "single-binary").claim(), "w3")
                .run(redis("master").budget(ONE_MAY_GO), "w1")
                .run(redis("replica").budget(ONE_MAY_GO), "w2 w4 w5")
                .run(bitnami("shop", "rabbitmq").budget(ONE_MAY_GO), "w1 w2 w3")
                .run(application("nextcloud"), "w5")
                .run(application("gitea"), "w4");
    }

    private static void ceph(Cluster cluster) {
        String head =
                "{apiVersion: ceph.rook.io/v1, kind: %s, metadata: {name: %s, namespace: rook-ceph}, ";
        cluster.add(
                        head.formatted("CephCluster", "rook-ceph")
                                + "spec: {mon: {count: 3}}, status: {ceph: {health: HEALTH_OK}}}")
                .add(
                        head.formatted("CephBlockPool", "replicapool")
                                + "spec: {failureDomain: host, replicated: {size: 3}}}")
                .run(cephDaemon("mgr", "a"), "w4")
                .run(
                        deployment("rook-ceph/rook-ceph-operator", "rook/ceph")
                                .labels("app: rook-ceph-operator")
                                .emptyDir(),
                        "w5")
                .run(
                        deployment("rook-ceph/csi-rbdplugin-provisioner", "cephcsi")
                                .labels("app: csi-rbdplugin-provisioner")
                                .hostPaths("/dev", "/sys", "/lib/modules"),
                        "w5 w6")
                .run(
                        daemonSet("rook-ceph/csi-rbdplugin", "cephcsi")
                                .hostPaths("/var/lib/kubelet/plugins"),
                        "w1 w2 w3 w4 w5 w6");
        for (int i = 1; i <= 6; i++) {
            String node = "w" + i;
            cluster.run(
                            cephDaemon("osd", "n" + i)
                                    .labels("device-class: ssd, topology-location-host: " + node)
                                    .pinned(),
                            node)
                    .run(cephDaemon("crashcollector", node).pinned(), node);
            if (i <= 3) {
                cluster.run(cephDaemon("mon", "m" + i).pinned(), node);
            }
        }
        for (String daemon : new String[] {"mon", "osd"}) {
            cluster.add(
                    """
                    {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: rook-ceph-%s, namespace: rook-ceph},
                     spec: {maxUnavailable: 1, selector: {matchLabels: {app: rook-ceph-%<s}}}}\
                    """
                            .formatted(daemon));
        }
    }

    private static Workload cephDaemon(String daemon, String id) {
        return deployment("rook-ceph/rook-ceph-%s-%s".formatted(daemon, id), "ceph/ceph")
                .labels(
                        "app: rook-ceph-%s, rook_cluster: rook-ceph, ceph_daemon_id: %s"
                                .formatted(daemon, id))
                .hostPaths("/var/lib/rook/rook-ceph/" + daemon);
    }

    /** A small cluster with k3s, whose control plane has no pods. Most software runs once. */
    static Cluster longhorn() {
        Cluster cluster = new Cluster(Storage.LONGHORN).workers("n1 n2 n3 n4 n5");
        common(cluster, "n4", "n5");
        vault(cluster, "file", "n2");
        postgres(cluster, cloudNativePg().localClaim(), "n1 n3 n5");
        for (String node : cluster.nodes()) {
            cluster.run(
                    new Workload(
                                    "InstanceManager",
                                    "longhorn-system/instance-manager-" + node,
                                    "longhornio/longhorn-instance-manager")
                            .labels(
                                    "longhorn.io/component: instance-manager, longhorn.io/node: "
                                            + node)
                            .hostPaths(
                                    "/",
                                    "/var/lib/longhorn/engine-binaries/",
                                    "/var/lib/longhorn/unix-domain-socket/")
                            .budget("minAvailable: 1"),
                    node);
        }
        return cluster.everywhere(
                        daemonSet("longhorn-system/longhorn-manager", "longhornio/longhorn-manager")
                                .hostPaths("/dev", "/var/lib/longhorn/"))
                .run(
                        deployment("longhorn-system/csi-attacher", "longhornio/csi-attacher")
                                .labels("app: csi-attacher")
                                .hostPaths("/var/lib/kubelet/plugins/driver.longhorn.io"),
                        "n1 n2 n3")
                .run(prometheus().claim(), "n4")
                .run(alertmanager().claim(), "n5")
                .run(grafana().claim(), "n1")
                .file("loki", "loki", "config.yaml", "common:\n  replication_factor: 1\n")
                .run(loki("StatefulSet", "single-binary").claim(), "n3")
                .run(redis("master").budget(ONE_MAY_GO), "n2")
                .run(bitnami("shop", "rabbitmq").budget(ONE_MAY_GO), "n4")
                .run(application("vaultwarden"), "n1")
                .run(
                        deployment("apps/jellyfin", "jellyfin")
                                .chart("jellyfin", "jellyfin")
                                .localClaim(),
                        "n5");
    }

    /** What keeps no data, in every cluster. */
    private static void common(Cluster cluster, String one, String other) {
        String both = one + " " + other;
        cluster.run(
                        deployment("kube-system/coredns", "coredns")
                                .labels("k8s-app: kube-dns")
                                .budget(ONE_MAY_GO),
                        both)
                .everywhere(
                        daemonSet("monitoring/node-exporter", "node-exporter")
                                .hostPaths("/proc", "/sys", "/"))
                .everywhere(
                        daemonSet("loki/promtail", "grafana/promtail")
                                .hostPaths("/run/promtail", "/var/log/pods"))
                .run(
                        deployment("monitoring/kube-state-metrics", "kube-state-metrics")
                                .chart("kube-state-metrics", "kps"),
                        one)
                .run(
                        statefulSet("argocd/argocd-application-controller", "argoproj/argocd")
                                .chart("argocd-application-controller", "argocd")
                                .emptyDir(),
                        one)
                .run(
                        deployment("argocd/argocd-redis", "redis").chart("argocd-redis", "argocd"),
                        other)
                .run(
                        deployment("argocd/argocd-repo-server", "argoproj/argocd")
                                .chart("argocd-repo-server", "argocd")
                                .emptyDir(),
                        other)
                .run(
                        deployment("vault/vault-agent-injector", "hashicorp/vault-k8s")
                                .chart("vault-agent-injector", "vault")
                                .labels("component: webhook"),
                        one)
                .run(
                        deployment("shop/web", "acme/web")
                                .chart("web", "web")
                                .budget("minAvailable: 1"),
                        both);
    }

    private static Workload prometheus() {
        return statefulSet("monitoring/prometheus-kps", "prometheus/prometheus")
                .labels(
                        "~name: prometheus, ~instance: kps, operator.prometheus.io/name: kps, operator.prometheus.io/shard: '0'");
    }

    private static Workload alertmanager() {
        return statefulSet("monitoring/alertmanager-kps", "prometheus/alertmanager")
                .labels("~name: alertmanager, ~instance: kps, alertmanager: kps");
    }

    private static Workload grafana() {
        return deployment("monitoring/grafana", "grafana/grafana").chart("grafana", "kps");
    }

    private static Workload loki(String kind, String component) {
        return new Workload(kind, "loki/loki-" + component, "grafana/loki")
                .chart("loki", "loki")
                .labels("~component: " + component)
                .configMap("loki");
    }

    private static void vault(Cluster cluster, String storage, String nodes) {
        Workload servers =
                statefulSet("vault/vault", "hashicorp/vault")
                        .chart("vault", "vault")
                        .labels("component: server")
                        .configMap("vault-config")
                        .claim();
        cluster.file(
                        "vault",
                        "vault-config",
                        "extraconfig-from-values.hcl",
                        "storage \"%s\" {\n  path = \"/vault/data\"\n}\n".formatted(storage))
                .run(storage.equals("raft") ? servers.budget(ONE_MAY_GO) : servers, nodes);
    }

    private static Workload cloudNativePg() {
        return new Workload("Cluster", "shop/pg", "cloudnative-pg/postgresql")
                .labels("cnpg.io/cluster: pg, cnpg.io/podRole: instance");
    }

    private static void postgres(Cluster cluster, Workload instances, String nodes) {
        cluster.add(
                        "{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: pg, namespace: shop}, spec: {instances: 3}}")
                .run(instances.budget("minAvailable: 2"), nodes);
    }

    private static Workload redis(String component) {
        return statefulSet("shop/redis-" + component, "bitnami/redis")
                .chart("redis", "redis")
                .labels("~component: " + component)
                .claim();
    }

    private static Workload bitnami(String namespace, String chart) {
        return statefulSet(namespace + "/" + chart, "bitnami/" + chart).chart(chart, chart).claim();
    }

    private static Workload application(String name) {
        return deployment("apps/" + name, name).chart(name, name).claim();
    }
}
