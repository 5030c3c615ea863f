package dev.holdfast.replica;

import dev.holdfast.policy.DataLocality.Mode;
import dev.holdfast.policy.Role;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Copies;
import dev.holdfast.view.PodState;
import dev.holdfast.view.Schedulers;
import dev.holdfast.view.StatefulSetState;
import dev.holdfast.view.StorkKey;
import dev.holdfast.view.VolumeState;
import dev.holdfast.view.pod.PodTrait;
import dev.holdfast.view.storage.AccessModes;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a pod should ({@code Preferred}) or must ({@code Required}) run on a node with a
 * copy of its volumes.
 *
 * <p>A namespace switches this on for all its pods with claims, through the label {@link
 * WellKnown#LOCALITY} or the service's configuration. The same label on a pod overrides the mode,
 * and Stork's annotations count where Holdfast replaces Stork. The admission webhook writes the
 * resulting mode into the pod's label.
 */
public final class PodLocality {
    private PodLocality() {}

    /**
     * Returns the mode of a pod. The command line may not know the service's configuration, so for
     * a namespace without a label it trusts the label that the webhook wrote on the pod.
     */
    public static Mode of(ClusterView view, PodState pod) {
        if (!mayHave(pod) || view.ownLocality(pod.namespace()).equals(Optional.of(Mode.Off))) {
            return Mode.Off;
        }
        boolean takenByHoldfast =
                pod.has(PodTrait.MEMBER_RESOURCE) || !pod.scheduler().equals(Schedulers.DEFAULT);
        return given(
                view,
                relabelled(view, pod),
                view.locality(pod.namespace())
                        .or(() -> label(pod).filter(_ -> takenByHoldfast))
                        .orElse(Mode.Off));
    }

    /** Returns the mode of a pod that {@link #mayHave} one, given the mode of its namespace. */
    public static Mode given(ClusterView view, PodState pod, Mode namespace) {
        Optional<Mode> own =
                label(pod)
                        .filter(mode ->
                                mode != Mode.Required
                                        || !pod.annotations().containsKey(WellKnown.LOCALITY_FROM));
        boolean asked =
                own.equals(Optional.of(Mode.Required))
                        || view.aliases().contains(pod.scheduler())
                        || (namespace != Mode.Off
                                && (own.isPresent() || !StorkKey.NO_WEBHOOK.isSet(view, pod)));
        if (!asked) {
            return Mode.Off;
        }
        return own.orElse(
                namespace == Mode.Required || StorkKey.LOCAL_ONLY.isSet(view, pod)
                        ? Mode.Required
                        : Mode.Preferred);
    }

    /**
     * Returns whether a pod is eligible: it has a claim, has not opted out, and belongs to no
     * DaemonSet and no scheduling group.
     */
    public static boolean mayHave(PodState pod) {
        return !pod.claims().isEmpty()
                && !pod.has(PodTrait.SCHEDULING_GROUP)
                && !label(pod).equals(Optional.of(Mode.Off))
                && !pod.isOwnedBy("DaemonSet");
    }

    /**
     * Returns a running pod without its locality label, if the webhook wrote that label before the
     * namespace became Required. The pod's replacement will not have it.
     */
    public static PodState relabelled(ClusterView view, PodState pod) {
        boolean outdated =
                pod.node().isPresent()
                        && view.locality(pod.namespace()).equals(Optional.of(Mode.Required))
                        && StatefulSetState.of(view, pod)
                                .filter(set -> label(set.template()).isEmpty())
                                .isPresent();
        return outdated
                ? pod.with(next -> {
                    next.labels = new HashMap<>(next.labels);
                    next.labels.remove(WellKnown.LOCALITY);
                })
                : pod;
    }

    /**
     * Returns whether a pod may run only on a node with a copy. A policy that a user wrote
     * overrules the label.
     */
    public static boolean isRequired(ClusterView view, PodState pod) {
        return of(view, pod) == Mode.Required
                && (StorkKey.LOCAL_ONLY.isSet(view, pod)
                        || view.policiesOf(pod).stream()
                                .allMatch(policy ->
                                        policy.policy().generated()
                                                || policy.rolesOf(pod).isEmpty()));
    }

    /**
     * Returns the volumes of which a pod's node must have a copy because the pod {@link
     * #isRequired} to be local.
     */
    public static List<DataVolume> required(ClusterView view, PodState pod) {
        return isRequired(view, pod)
                ? DataVolume.allOf(view, pod).stream().filter(PodLocality::mayAttract).toList()
                : List.of();
    }

    /**
     * Returns the volumes of which a member's node must have a copy, because of its role's {@code
     * dataLocality} or its label.
     */
    public static List<DataVolume> required(ClusterView view, Role role, PodState pod) {
        return role.dataLocality().mode() == Mode.Required
                ? DataVolume.of(view, role, pod)
                : required(view, pod);
    }

    /**
     * Returns whether a pod benefits from a local copy of a volume, or may once the copies are
     * known. A ReadWriteMany volume is likely to be reached through a file server, where a local
     * copy does not help.
     */
    public static boolean mayAttract(DataVolume data) {
        @Nullable VolumeState volume = data.volume();
        if (volume == null) {
            return !data.unbound();
        }
        return volume.copies() instanceof Copies.Unknown unknown
                ? unknown.silent() && !unknown.unused() && volume.access() != AccessModes.MANY_NODES
                : data.attracts();
    }

    /** Returns the mode in the pod's label, whether a user or the webhook wrote it. */
    public static Optional<Mode> label(PodState pod) {
        return Mode.of(pod.labels().get(WellKnown.LOCALITY));
    }

    /** Returns the replicated volumes without whose copy Holdfast refuses a pod a node. */
    public static List<DataVolume> enforced(ClusterView view, PodState pod) {
        return view.policiesOf(pod).stream()
                .filter(policy -> policy.enforces(pod))
                .findFirst()
                .map(policy ->
                        required(
                                view,
                                policy.firstRoleOf(pod, policy.roles().getFirst().role()),
                                pod))
                .orElseGet(() -> required(view, pod))
                .stream()
                .filter(PodLocality::mayAttract)
                .toList();
    }
}
