package dev.holdfast.harness;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBindingBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleBindingBuilder;
import io.fabric8.kubernetes.api.model.storage.StorageClassBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The verbs that need nothing but the Kubernetes API, whatever runs behind it. */
final class ClusterObjects {
    private static final String UNREADY = "holdfast.dev/unready";
    private static final String RBAC = "rbac.authorization.k8s.io";

    private final KubernetesClient client;

    ClusterObjects(KubernetesClient client) {
        this.client = client;
    }

    String namespace() {
        String name =
                client.namespaces()
                        .resource(
                                new NamespaceBuilder()
                                        .withNewMetadata()
                                        .withGenerateName("test-")
                                        .endMetadata()
                                        .build())
                        .create()
                        .getMetadata()
                        .getName();
        // Admission refuses pods until the controller manager has made the account.
        Await.until(
                () -> client.serviceAccounts().inNamespace(name).withName("default").get() != null,
                Await.PATIENCE,
                () -> "service account default in " + name);
        return name;
    }

    List<String> nodesOf(String zone) {
        return client.nodes().withLabel(NodeSpec.ZONE, zone).list().getItems().stream()
                .map(node -> node.getMetadata().getName())
                .toList();
    }

    void awaitNodes(List<String> names, boolean ready, Duration limit) {
        Set<String> wanted = Set.copyOf(names);
        Await.until(
                client.nodes(),
                nodes ->
                        nodes.stream()
                                        .filter(node ->
                                                wanted.contains(node.getMetadata().getName()))
                                        .filter(node -> ready ? isReady(node) : isUnreachable(node))
                                        .count()
                                == wanted.size(),
                limit,
                _ -> "nodes " + names + (ready ? " ready" : " unreachable"));
    }

    private static boolean isReady(Node node) {
        return readyStatus(node).equals("True") && !hasNoExecuteTaint(node);
    }

    private static boolean isUnreachable(Node node) {
        return !readyStatus(node).equals("True") && hasNoExecuteTaint(node);
    }

    private static String readyStatus(Node node) {
        return node.getStatus().getConditions().stream()
                .filter(condition -> condition.getType().equals("Ready"))
                .map(condition -> condition.getStatus())
                .findFirst()
                .orElse("none");
    }

    private static boolean hasNoExecuteTaint(Node node) {
        return node.getSpec().getTaints().stream()
                .anyMatch(taint -> taint.getKey().startsWith("node.kubernetes.io/"));
    }

    /** Sets a label of a node; null takes it away. */
    static void labelNode(
            KubernetesClient client, String node, String label, @Nullable String value) {
        client.nodes()
                .withName(node)
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"metadata\":{\"labels\":{\"%s\":%s}}}"
                                .formatted(label, value == null ? "null" : '"' + value + '"'));
    }

    void setPodReady(String namespace, String pod, boolean ready) {
        var resource = client.pods().inNamespace(namespace).withName(pod);
        resource.patch(
                PatchContext.of(PatchType.JSON_MERGE),
                "{\"metadata\":{\"annotations\":{\"%s\":%s}}}"
                        .formatted(UNREADY, ready ? "null" : "\"true\""));
        String status = ready ? "True" : "False";
        resource.subresource("status")
                .patch(
                        PatchContext.of(PatchType.STRATEGIC_MERGE),
                        """
                        {"status":{"conditions":[
                          {"type":"Ready","status":"%s","lastTransitionTime":"%s"},{"type":"ContainersReady","status":"%s"}]}}
                        """
                                .formatted(
                                        status,
                                        Instant.now().truncatedTo(ChronoUnit.SECONDS),
                                        status));
    }

    void addStorageClass(String name, String provisioner) {
        client.storage()
                .v1()
                .storageClasses()
                .resource(
                        new StorageClassBuilder()
                                .withNewMetadata()
                                .withName(name)
                                .endMetadata()
                                .withProvisioner(provisioner)
                                .withVolumeBindingMode("WaitForFirstConsumer")
                                .build())
                .create();
    }

    void addVolumes(List<LocalVolume> volumes) {
        for (LocalVolume volume : volumes) {
            client.persistentVolumes().resource(volume.build()).create();
            volume.claimObject().ifPresent(claim -> client.resource(claim).create());
        }
        volumes.forEach(this::awaitVolume);
    }

    private void awaitVolume(LocalVolume volume) {
        String wanted = volume.claim() == null ? "Available" : "Bound";
        Await.until(
                () -> phase(volume.name()).equals(wanted),
                Await.PATIENCE,
                () ->
                        "volume "
                                + volume.name()
                                + " "
                                + wanted
                                + "; it is '"
                                + phase(volume.name())
                                + "'");
    }

    private String phase(String volume) {
        var found = client.persistentVolumes().withName(volume).get();
        return found == null || found.getStatus() == null
                ? ""
                : Objects.requireNonNullElse(found.getStatus().getPhase(), "");
    }

    SortedMap<String, String> placement(String namespace, String statefulSet) {
        return placement(
                podsOf(statefulSet, client.pods().inNamespace(namespace).list().getItems()));
    }

    private static SortedMap<String, String> placement(List<Pod> pods) {
        var placement = new TreeMap<String, String>();
        for (Pod pod : pods) {
            if (pod.getSpec().getNodeName() != null) {
                placement.put(pod.getMetadata().getName(), pod.getSpec().getNodeName());
            }
        }
        return placement;
    }

    SortedMap<String, String> awaitPlacement(String namespace, String statefulSet, Duration limit) {
        int replicas = replicas(namespace, statefulSet);
        List<Pod> placed =
                Await.until(
                        client.pods().inNamespace(namespace),
                        pods -> placement(podsOf(statefulSet, pods)).size() == replicas,
                        limit,
                        pods ->
                                "all pods of %s/%s placed; %s"
                                        .formatted(
                                                namespace,
                                                statefulSet,
                                                whereOrWhyNot(podsOf(statefulSet, pods))));
        return placement(podsOf(statefulSet, placed));
    }

    private int replicas(String namespace, String statefulSet) {
        StatefulSet found =
                client.apps().statefulSets().inNamespace(namespace).withName(statefulSet).get();
        if (found == null) {
            throw new ControlPlaneException("no StatefulSet " + namespace + "/" + statefulSet);
        }
        return found.getSpec().getReplicas();
    }

    static String whereOrWhyNot(List<Pod> pods) {
        return pods.stream()
                .map(pod -> pod.getMetadata().getName() + ": " + whereOrWhyNot(pod))
                .collect(Collectors.joining("; "));
    }

    private static String whereOrWhyNot(Pod pod) {
        return pod.getSpec().getNodeName() != null
                ? "on " + pod.getSpec().getNodeName()
                : pod.getStatus().getConditions().stream()
                        .filter(condition -> condition.getType().equals("PodScheduled"))
                        .map(condition -> condition.getReason() + " " + condition.getMessage())
                        .findFirst()
                        .orElse("no scheduler has looked at it");
    }

    private static List<Pod> podsOf(String statefulSet, List<Pod> pods) {
        return pods.stream()
                .filter(pod ->
                        pod.getMetadata().getOwnerReferences().stream()
                                .anyMatch(owner ->
                                        owner.getKind().equals("StatefulSet")
                                                && owner.getName().equals(statefulSet)))
                .toList();
    }

    List<Event> events(String namespace, String pod) {
        return client.v1()
                .events()
                .inNamespace(namespace)
                .withField("involvedObject.name", pod)
                .list()
                .getItems();
    }

    void applyCrd(String text) {
        var crd = (CustomResourceDefinition) client.resource(text).item();
        client.resource(crd).fieldManager("holdfast-test").forceConflicts().serverSideApply();
        String name = crd.getMetadata().getName();
        Await.until(
                () ->
                        isEstablished(
                                client.apiextensions()
                                        .v1()
                                        .customResourceDefinitions()
                                        .withName(name)
                                        .get()),
                Await.PATIENCE,
                () -> "CRD " + name + " established");
    }

    private static boolean isEstablished(
            @org.jspecify.annotations.Nullable CustomResourceDefinition crd) {
        return crd != null
                && crd.getStatus() != null
                // The API server writes the accepted names before the first condition.
                && crd.getStatus().getConditions() != null
                && crd.getStatus().getConditions().stream()
                        .anyMatch(condition ->
                                condition.getType().equals("Established")
                                        && condition.getStatus().equals("True"));
    }

    void grantScheduling(String user) {
        String suffix = ":" + user;
        for (String role : List.of("system:kube-scheduler", "system:volume-scheduler")) {
            client.resource(
                            new ClusterRoleBindingBuilder()
                                    .withNewMetadata()
                                    .withName(role + suffix)
                                    .endMetadata()
                                    .withNewRoleRef(RBAC, "ClusterRole", role)
                                    .addNewSubject(RBAC, "User", user, null)
                                    .build())
                    .create();
        }
        String reader = "extension-apiserver-authentication-reader";
        client.resource(
                        new RoleBindingBuilder()
                                .withNewMetadata()
                                .withNamespace("kube-system")
                                .withName(reader + suffix)
                                .endMetadata()
                                .withNewRoleRef(RBAC, "Role", reader)
                                .addNewSubject(RBAC, "User", user, null)
                                .build())
                .create();
    }
}
