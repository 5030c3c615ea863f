package dev.holdfast.controller.probe;

import dev.holdfast.controller.placeholder.IdlePods;
import dev.holdfast.controller.placeholder.PlaceholderSettings;
import dev.holdfast.controller.webhook.WebhookKey;
import dev.holdfast.kube.ApiErrors;
import dev.holdfast.kube.ClusterClient;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.policy.document.Printable;
import dev.holdfast.reason.ReasonCode;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.AffinityBuilder;
import io.fabric8.kubernetes.api.model.NodeSelector;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.NodeSelectorTerm;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.TolerationBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The probe pod in Holdfast's namespace. */
public final class ApiServerProbePods implements ProbePods {
    /** The name of the pod, and of its PriorityClass: it goes first, and preempts nobody. */
    private static final String NAME = "holdfast-probe";

    private static final int LONGEST_MESSAGE = 500;
    private static final Quantity NONE = new Quantity("0");

    private final KubernetesClient client;
    private final String namespace;
    private String uid = "";

    /** The caller closes the client. */
    public ApiServerProbePods(KubernetesClient client, String namespace) {
        this.client = ClusterClient.impatient(client);
        this.namespace = namespace;
    }

    @Override
    public void create(String scheduler, List<String> nodes) {
        delete();
        try {
            // A ResourceQuota refuses a pod that does not name what it counts.
            create(scheduler, nodes, Map.of(WellKnown.MEMBER, NONE, "cpu", NONE, "memory", NONE));
        } catch (KubernetesClientException e) {
            if (!ApiErrors.isForbidden(e)) {
                throw e;
            }
            // A LimitRange with a minimum refuses zero, and gives its defaults to this one.
            create(scheduler, nodes, Map.of(WellKnown.MEMBER, NONE));
        }
    }

    private void create(String scheduler, List<String> nodes, Map<String, Quantity> resources) {
        Pod pod =
                IdlePods.builder(
                                client.scheduling().v1().priorityClasses().withName(NAME).require(),
                                IdlePods.container(
                                                "probe",
                                                PlaceholderSettings.DEFAULT.image(),
                                                resources,
                                                resources)
                                        .withImagePullPolicy("Never")
                                        .build(),
                                IdlePods.choosesUser(client))
                        .editMetadata()
                        .withName(NAME)
                        .addToLabels(WellKnown.PROBE, "")
                        .endMetadata()
                        .editSpec()
                        .withSchedulerName(scheduler)
                        .withTolerations(new TolerationBuilder().withOperator("Exists").build())
                        .withAffinity(onlyOn(nodes))
                        .endSpec()
                        .build();
        uid = client.pods().inNamespace(namespace).resource(pod).create().getMetadata().getUid();
    }

    /** No new node can have one of these names, so no autoscaler buys one for the pod. */
    private static Affinity onlyOn(List<String> nodes) {
        List<NodeSelectorTerm> terms =
                nodes.stream()
                        .map(node ->
                                new NodeSelectorRequirement("metadata.name", "In", List.of(node)))
                        .map(name -> new NodeSelectorTerm(List.of(), List.of(name)))
                        .toList();
        return new AffinityBuilder()
                .withNewNodeAffinity()
                .withRequiredDuringSchedulingIgnoredDuringExecution(new NodeSelector(terms))
                .endNodeAffinity()
                .build();
    }

    @Override
    public Seen read() {
        @Nullable Pod pod = client.pods().inNamespace(namespace).withName(NAME).get();
        if (pod == null || !uid.equals(pod.getMetadata().getUid())) {
            return new Seen(ProbePods.Outcome.GONE, "");
        }
        if (pod.getSpec().getNodeName() != null) {
            return new Seen(ProbePods.Outcome.BOUND, "");
        }
        return pod.getStatus().getConditions().stream()
                .filter(condition -> "PodScheduled".equals(condition.getType()))
                .findFirst()
                .map(ApiServerProbePods::seen)
                .orElse(new Seen(ProbePods.Outcome.UNTRIED, ""));
    }

    private static Seen seen(PodCondition scheduled) {
        String message = Objects.requireNonNullElse(scheduled.getMessage(), "");
        if (message.contains(ReasonCode.PROBE.code())) {
            return new Seen(ProbePods.Outcome.ANSWERED, "");
        }
        String shown = Printable.escape(WebhookKey.hidden(message));
        return new Seen(
                "SchedulerError".equals(scheduled.getReason())
                        ? ProbePods.Outcome.FAILED
                        : ProbePods.Outcome.HELD,
                shown.substring(0, Math.min(shown.length(), LONGEST_MESSAGE)));
    }

    @Override
    public void delete() {
        client.pods().inNamespace(namespace).withName(NAME).withGracePeriod(0).delete();
    }
}
