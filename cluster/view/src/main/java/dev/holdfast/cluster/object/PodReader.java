package dev.holdfast.cluster.object;

import dev.holdfast.cluster.document.Field;
import dev.holdfast.cluster.document.Metadata;
import dev.holdfast.cluster.document.SharedValues;
import dev.holdfast.policy.Domain;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.PodAnnotations;
import dev.holdfast.view.PodState;
import dev.holdfast.view.Schedulers;
import dev.holdfast.view.SchedulingConstraints;
import dev.holdfast.view.SchedulingConstraints.Toleration;
import dev.holdfast.view.pod.PodScheduled;
import dev.holdfast.view.pod.PodTrait;
import dev.holdfast.view.pod.Software;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Reads a core/v1 Pod, or a pod template, into the {@link PodState} that Holdfast keeps of it:
 * where it runs and may run, whether it is or ever was Ready, and which claims it mounts. A cluster
 * has many similar pods, so equal labels and constraints share one instance through {@link
 * SharedValues}.
 */
public final class PodReader {
    /** The annotation by which kubectl knows a static pod, whether or not its node owns it. */
    public static final String MIRROR = "kubernetes.io/config.mirror";

    private static final int SHARED_ANNOTATIONS = 16;
    private static final int SHARED_LENGTH = 100;

    /** How the code begins in each reason that Holdfast gives for refusing a node. */
    private static final String REFUSAL = " HF1";

    private static final Pattern SUMMARY = Pattern.compile("0/[0-9]+ nodes are available");
    private static final int LONGEST_SUMMARY = 1000;

    private PodReader() {}

    /** Reads a pod from its JSON as plain maps. It needs no {@code apiVersion} and {@code kind}. */
    public static PodState ofTree(Map<?, ?> tree) {
        return read(Field.root(tree));
    }

    /** Reads a pod, but not which software it runs. */
    public static PodState read(Field pod) {
        String owner = owner(pod.at("metadata")).map(PodState.Owner::kind).orElse("");
        return read(pod, Metadata.namespace(pod), Metadata.name(pod), HostPaths.of(owner));
    }

    /**
     * Reads a pod or a pod template under a given namespace and name.
     *
     * @param name the pod's name, which is also part of the names of its ephemeral claims
     * @param paths which hostPath volumes may hold its data
     */
    public static PodState read(Field pod, String namespace, String name, HostPaths paths) {
        Field metadata = pod.at("metadata");
        Field spec = pod.at("spec");
        Field status = pod.at("status");
        Field ready = Metadata.condition(pod, "Ready");
        Optional<String> node = spec.at("nodeName").nonEmptyText();
        List<PodState.Mount> mounts = mounts(spec, name);
        long changed = Metadata.seconds(ready.at("lastTransitionTime"));
        long created = Metadata.seconds(metadata.at("creationTimestamp"));
        Map<String, String> labels = SharedValues.of(Map.copyOf(metadata.at("labels").texts()));
        // Only a dry run makes a pod Ready that is not so in the cluster.
        boolean simulated = false;
        // PodState resets this to 0 for a Ready pod.
        long unreadySince = changed == 0 ? created : changed;
        return new PodState(
                namespace,
                name,
                metadata.at("uid").text(),
                labels,
                annotations(metadata),
                owner(metadata),
                node,
                node.isPresent() ? Optional.empty() : status.at("nominatedNodeName").nonEmptyText(),
                Metadata.isTrue(ready),
                simulated,
                Metadata.isTrue(ready) ? changed : 0,
                unreadySince,
                past(pod, ready),
                created,
                metadata.at("deletionTimestamp").isPresent(),
                phase(status, node),
                mounts,
                constraints(spec),
                scheduled(Metadata.condition(pod, "PodScheduled"), created),
                SharedValues.of(spec.at("schedulerName").nonEmptyText().orElse(Schedulers.DEFAULT)),
                traits(spec, metadata),
                NeedsReader.read(pod, labels, paths, !mounts.isEmpty()),
                Software.UNREAD);
    }

    /**
     * Tells whether a pod has ever been Ready, which Kubernetes does not record. The kubelet sets
     * Ready to False when it takes the pod, so a later change was one from True.
     */
    private static PodState.Past past(Field pod, Field ready) {
        if (Metadata.isTrue(ready)) {
            return PodState.Past.WAS_READY;
        }
        long started = Metadata.seconds(pod.at("status").at("startTime"));
        long changed = Metadata.seconds(ready.at("lastTransitionTime"));
        // The pod is scheduled, but no kubelet has taken it, for example because its node is down.
        if (started == 0
                && !ready.isPresent()
                && Metadata.isTrue(Metadata.condition(pod, "PodScheduled"))) {
            return PodState.Past.NEVER_READY;
        }
        if (started == 0 || changed == 0) {
            return PodState.Past.UNKNOWN;
        }
        if (changed - started > 1) {
            return PodState.Past.WAS_READY;
        }
        // The kubelet gives a reason. The node controller gives none, and changes only from True.
        if (ready.at("reason").isPresent()) {
            return PodState.Past.NEVER_READY;
        }
        return Metadata.isTrue(Metadata.condition(pod, "ContainersReady"))
                ? PodState.Past.WAS_READY
                : PodState.Past.UNKNOWN;
    }

    private static PodState.Phase phase(Field status, Optional<String> node) {
        return switch (status.at("phase").text()) {
            case "Succeeded", "Failed" -> PodState.Phase.FINISHED;
            case "Pending" -> node.isPresent() ? PodState.Phase.STARTING : PodState.Phase.OTHER;
            default -> PodState.Phase.OTHER;
        };
    }

    private static Map<String, String> annotations(Field metadata) {
        Map<String, String> kept = new HashMap<>();
        if (metadata.at("annotations").value() instanceof Map<?, ?> all) {
            all.forEach((key, value) -> {
                if (key instanceof String name
                        && value instanceof String text
                        && PodAnnotations.keepsKey(name)
                        && PodAnnotations.keepsValue(text)) {
                    kept.put(SharedValues.of(name), isShort(text) ? SharedValues.of(text) : text);
                }
            });
        }
        Map<String, String> bounded = PodAnnotations.bounded(kept);
        boolean small =
                bounded.size() <= SHARED_ANNOTATIONS
                        && bounded.values().stream().allMatch(PodReader::isShort);
        return small ? SharedValues.of(bounded) : bounded;
    }

    /**
     * Whether an annotation's value is short enough to be shared between pods. A shared value
     * outlives its pod, so it must be short. The limit admits the checksum of 64 digits that most
     * charts add.
     */
    private static boolean isShort(String value) {
        return value.length() <= SHARED_LENGTH;
    }

    private static Set<PodTrait> traits(Field spec, Field metadata) {
        Set<PodTrait> traits = EnumSet.noneOf(PodTrait.class);
        if (isInSchedulingGroup(spec)) {
            traits.add(PodTrait.SCHEDULING_GROUP);
        }
        if (requestsMemberResource(spec)) {
            traits.add(PodTrait.MEMBER_RESOURCE);
        }
        if (hasDomainAnnotation(metadata)) {
            traits.add(PodTrait.DOMAIN_ANNOTATION);
        }
        if (!spec.at("restartPolicy").nonEmptyText().orElse("Always").equals("Always")) {
            traits.add(PodTrait.FINITE_WORK);
        }
        for (Field constraint : spec.at("topologySpreadConstraints").items()) {
            traits.add(
                    constraint.at("topologyKey").text().equals(Domain.NODE.key())
                            ? PodTrait.SPREAD_OVER_NODES
                            : PodTrait.SPREAD_OVER_DOMAINS);
        }
        return SharedValues.of(Set.copyOf(traits));
    }

    /** Whether a pod is in a scheduling group. Kubernetes 1.35 calls the field workloadRef. */
    private static boolean isInSchedulingGroup(Field spec) {
        return spec.at("schedulingGroup").at("podGroupName").nonEmptyText().isPresent()
                || spec.at("workloadRef").at("name").nonEmptyText().isPresent();
    }

    /** Whether a pod requests the extended resource that makes kube-scheduler call Holdfast. */
    private static boolean requestsMemberResource(Field spec) {
        return spec.at("containers").items().stream()
                .map(container -> container.at("resources").at("requests"))
                .anyMatch(requests -> requests.at(WellKnown.MEMBER).isPresent());
    }

    /** Whether a pod has one of Holdfast's annotations that say where it runs, such as its zone. */
    private static boolean hasDomainAnnotation(Field metadata) {
        return metadata.at("annotations").value() instanceof Map<?, ?> annotations
                && annotations.keySet().stream()
                        .anyMatch(key -> String.valueOf(key).startsWith(WellKnown.DOMAIN));
    }

    /** Reads where a pod may run by its nodeSelector, required node affinity and tolerations. */
    public static SchedulingConstraints constraints(Field spec) {
        NodeAffinity required =
                AffinityReader.read(
                        spec.at("affinity")
                                .at("nodeAffinity")
                                .at("requiredDuringSchedulingIgnoredDuringExecution"));
        List<Toleration> tolerations =
                spec.at("tolerations").items().stream()
                        .map(toleration ->
                                new Toleration(
                                        toleration.at("key").text(),
                                        toleration.at("operator").text(),
                                        toleration.at("value").text(),
                                        toleration.at("effect").text()))
                        .toList();
        return SharedValues.of(
                new SchedulingConstraints(
                        NodeAffinity.of(spec.at("nodeSelector").texts(), required.terms()),
                        tolerations));
    }

    private static PodScheduled scheduled(Field condition, long created) {
        return condition.isPresent()
                ? new PodScheduled(
                                true,
                                isRefused(condition),
                                unschedulable(condition),
                                schedulerError(condition))
                        .bound(
                                created,
                                Metadata.isTrue(condition) && created > 0
                                        ? Metadata.seconds(condition.at("lastTransitionTime"))
                                        : 0)
                : PodScheduled.NO_FAILURE;
    }

    /**
     * Whether a pod is unscheduled and Holdfast refused some nodes. kube-scheduler's message quotes
     * the reasons that the extender gave.
     */
    private static boolean isRefused(Field scheduled) {
        return scheduled.at("status").text().equals("False")
                && scheduled.at("message").text().contains(REFUSAL);
    }

    private static String unschedulable(Field scheduled) {
        return scheduled.at("status").text().equals("False")
                ? schedulersSummary(scheduled.at("message").text())
                : "";
    }

    /**
     * Returns the message of a scheduler error, or an empty text. A dump has the reason without the
     * message, and the reason then stands in for it.
     */
    private static String schedulerError(Field scheduled) {
        if (!scheduled.at("reason").text().equals("SchedulerError")) {
            return "";
        }
        String message = scheduled.at("message").nonEmptyText().orElse("SchedulerError");
        return message.substring(0, Math.min(message.length(), LONGEST_SUMMARY));
    }

    /**
     * Returns a scheduling message if it is kube-scheduler's count of refused nodes. An error may
     * quote anything, so of any other message only Holdfast's own text about cleared room is kept.
     */
    public static String schedulersSummary(String message) {
        if (SUMMARY.matcher(message).lookingAt()) {
            return message.substring(0, Math.min(message.length(), LONGEST_SUMMARY));
        }
        return message.contains(ReasonCode.ROOM_CLEARED.code())
                ? ReasonCode.ROOM_CLEARED.text()
                : "";
    }

    private static Optional<PodState.Owner> owner(Field metadata) {
        for (Field owner : metadata.at("ownerReferences").items()) {
            if (owner.at("controller").flag()) {
                return SharedValues.of(
                        Optional.of(
                                new PodState.Owner(
                                        owner.at("kind").requiredText(),
                                        owner.at("name").requiredText())));
            }
        }
        // A static pod counts as owned by its node, even without an owner reference.
        return metadata.at("annotations").value() instanceof Map<?, ?> all
                        && all.containsKey(MIRROR)
                ? Optional.of(new PodState.Owner("Node", ""))
                : Optional.empty();
    }

    /** Returns the claims that a pod of this name mounts. */
    public static List<PodState.Mount> mounts(Field spec, String pod) {
        List<PodState.Mount> mounts = new ArrayList<>();
        for (Field volume : spec.at("volumes").items()) {
            String name = volume.at("name").text();
            Field claim = volume.at("persistentVolumeClaim");
            if (claim.isPresent()) {
                mounts.add(new PodState.Mount(name, claim.at("claimName").requiredText()));
            } else if (volume.at("ephemeral").isPresent()) {
                // Kubernetes names the claim of a generic ephemeral volume POD-VOLUME.
                mounts.add(new PodState.Mount(name, pod + "-" + name));
            }
        }
        return mounts;
    }
}
