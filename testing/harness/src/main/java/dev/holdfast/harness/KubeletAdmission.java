package dev.holdfast.harness;

import static java.util.Objects.requireNonNull;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a kubelet and the attach controller decide about a bound pod, for {@link Nodes#STRICT}. Pods
 * are judged in the order of their bindings. A pod keeps its room and its volumes until it is gone
 * or has ended. kwok starts those that get the condition PodReadyToStartContainers.
 */
final class KubeletAdmission implements ResourceEventHandler<Pod> {
    private static final Logger LOG = LoggerFactory.getLogger(KubeletAdmission.class);
    private static final String MAY_START =
            """
            {"conditions": [{"type": "PodReadyToStartContainers", "status": "%s", "message": "%s"}]}
            """;

    private final Supplier<KubernetesClient> client;

    /** The pods that take room, by node and uid. */
    private final Map<String, Map<String, Pod>> admitted = new HashMap<>();

    /** The nodes of the pods that have a claim mounted, by the claim's key and the pod's uid. */
    private final Map<String, Map<String, String>> mounted = new HashMap<>();

    private final Map<String, Pod> waitingForVolume = new LinkedHashMap<>();
    private final Set<String> judged = new HashSet<>();
    private @Nullable SharedIndexInformer<Pod> pods;
    private @Nullable SharedIndexInformer<Node> nodes;

    KubeletAdmission(Supplier<KubernetesClient> client) {
        this.client = client;
    }

    /** Starts to watch, unless it does already. */
    synchronized void start() {
        if (pods == null) {
            nodes = client.get().nodes().inform();
            pods =
                    client.get()
                            .pods()
                            .inAnyNamespace()
                            .withoutField("spec.nodeName", "")
                            .inform(this);
        }
    }

    @Override
    public void onAdd(Pod pod) {
        if (List.of("Succeeded", "Failed").contains(pod.getStatus().getPhase())) {
            onDelete(pod, false);
        } else if (judged.add(uid(pod))) {
            lacking(pod).ifPresentOrElse(resource -> reject(pod, resource), () -> admit(pod));
        }
    }

    @Override
    public void onUpdate(Pod before, Pod pod) {
        if (!uid(before).equals(uid(pod))) {
            onDelete(before, false);
        }
        onAdd(pod);
    }

    @Override
    public void onDelete(Pod pod, boolean unknown) {
        judged.remove(uid(pod));
        waitingForVolume.remove(uid(pod));
        neighbours(pod).remove(uid(pod));
        claims(pod).forEach(claim -> users(pod, claim).remove(uid(pod)));
        waitingForVolume.values().removeIf(this::mount);
    }

    private Optional<String> lacking(Pod pod) {
        String name = pod.getSpec().getNodeName();
        Map<String, BigDecimal> asked = requests(pod);
        for (Pod other : neighbours(pod).values()) {
            requests(other)
                    .forEach((resource, amount) ->
                            asked.computeIfPresent(resource, (_, sum) -> sum.add(amount)));
        }
        return Optional.ofNullable(requireNonNull(nodes).getStore().getByKey(name))
                .or(() -> Optional.ofNullable(client.get().nodes().withName(name).get()))
                .map(node -> node.getStatus().getAllocatable())
                .flatMap(room ->
                        asked.entrySet().stream()
                                .filter(sum ->
                                        room.containsKey(sum.getKey())
                                                && sum.getValue()
                                                                .compareTo(
                                                                        room.get(sum.getKey())
                                                                                .getNumericalAmount())
                                                        > 0)
                                .map(Map.Entry::getKey)
                                .findFirst());
    }

    /** Init containers and overhead are not counted. */
    private static Map<String, BigDecimal> requests(Pod pod) {
        Map<String, BigDecimal> sum = new TreeMap<>(Map.of("pods", BigDecimal.ONE));
        pod.getSpec()
                .getContainers()
                .forEach(container ->
                        container
                                .getResources()
                                .getRequests()
                                .forEach((resource, amount) ->
                                        sum.merge(
                                                resource,
                                                amount.getNumericalAmount(),
                                                BigDecimal::add)));
        return sum;
    }

    private void reject(Pod pod, String resource) {
        patchStatus(
                pod,
                """
                {"phase": "Failed", "reason": "OutOf%1$s", "message": "the node has too little %1$s left"}
                """
                        .formatted(resource));
    }

    private void admit(Pod pod) {
        neighbours(pod).put(uid(pod), pod);
        if (!mount(pod)) {
            waitingForVolume.put(uid(pod), pod);
            patchStatus(pod, MAY_START.formatted("False", "its volume is in use on another node"));
        }
    }

    /** Starts the pod if it can have all its volumes. */
    private boolean mount(Pod pod) {
        String node = pod.getSpec().getNodeName();
        for (String claim : claims(pod)) {
            if (!users(pod, claim).values().stream().allMatch(node::equals)
                    && isExclusive(pod, claim)) {
                return false;
            }
        }
        claims(pod).forEach(claim -> users(pod, claim).put(uid(pod), node));
        Thread.startVirtualThread(() -> patchStatus(pod, MAY_START.formatted("True", "")));
        return true;
    }

    private boolean isExclusive(Pod pod, String name) {
        @Nullable PersistentVolumeClaim claim =
                client.get()
                        .persistentVolumeClaims()
                        .inNamespace(pod.getMetadata().getNamespace())
                        .withName(name)
                        .get();
        return claim != null
                && claim.getSpec().getAccessModes().stream()
                        .noneMatch(mode -> mode.endsWith("Many"));
    }

    private void patchStatus(Pod pod, String status) {
        try {
            client.get()
                    .pods()
                    .resource(pod)
                    .subresource("status")
                    .patch(
                            PatchContext.of(PatchType.STRATEGIC_MERGE),
                            "{\"metadata\": {\"uid\": \"%s\"}, \"status\": %s}"
                                    .formatted(uid(pod), status));
        } catch (KubernetesClientException e) {
            LOG.info(
                    "pod {} got no status, and may be gone: {}",
                    pod.getMetadata().getName(),
                    e.getCode());
        }
    }

    private Map<String, Pod> neighbours(Pod pod) {
        return admitted.computeIfAbsent(pod.getSpec().getNodeName(), _ -> new HashMap<>());
    }

    private Map<String, String> users(Pod pod, String claim) {
        return mounted.computeIfAbsent(
                pod.getMetadata().getNamespace() + "/" + claim, _ -> new HashMap<>());
    }

    private static List<String> claims(Pod pod) {
        return pod.getSpec().getVolumes().stream()
                .flatMap(volume -> Stream.ofNullable(volume.getPersistentVolumeClaim()))
                .map(source -> source.getClaimName())
                .toList();
    }

    private static String uid(Pod pod) {
        return pod.getMetadata().getUid();
    }

    synchronized void close() {
        Stream.of(pods, nodes).filter(Objects::nonNull).forEach(SharedIndexInformer::stop);
    }
}
