package dev.holdfast.replica;

import dev.holdfast.policy.DataLocality.Mode;
import dev.holdfast.policy.Role;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.view.AccessModes;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.Schedulers;
import dev.holdfast.view.StatefulSetState;
import dev.holdfast.view.StorkKey;
import dev.holdfast.view.VolumeState;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** How the label {@link WellKnown#LOCALITY} and Stork's keys tie a pod to its copies. */
public final class PodLocality {
    private PodLocality() {}

    /**
     * The mode of a pod. A command may not know the service's configuration, so there the webhook's
     * label speaks for a namespace without one.
     */
    public static Mode of(ClusterView view, PodState pod) {
        if (!mayHave(pod) || view.ownLocality(pod.namespace()).equals(Optional.of(Mode.Off))) {
            return Mode.Off;
        }
        boolean taken = pod.marked() || !pod.scheduler().equals(Schedulers.DEFAULT);
        return given(
                view,
                relabelled(view, pod),
                view.locality(pod.namespace())
                        .or(() -> label(pod).filter(_ -> taken))
                        .orElse(Mode.Off));
    }

    /** The mode of a pod that {@link #mayHave} one, where its namespace has this mode. */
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

    /** Whether a pod has locality in a namespace where it is switched on. */
    public static boolean mayHave(PodState pod) {
        return !pod.claims().isEmpty()
                && !label(pod).equals(Optional.of(Mode.Off))
                && !pod.isOwnedBy("DaemonSet");
    }

    /**
     * A bound pod without the label from before its namespace became Required, which its successor
     * will not have.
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
     * Whether a pod may run only beside its copies. A policy that a person wrote overrules the
     * label.
     */
    public static boolean isRequired(ClusterView view, PodState pod) {
        return of(view, pod) == Mode.Required
                && (StorkKey.LOCAL_ONLY.isSet(view, pod)
                        || view.policiesOf(pod).stream()
                                .allMatch(policy ->
                                        policy.policy().generated()
                                                || policy.rolesOf(pod).isEmpty()));
    }

    /** The volumes of which the pod's node must have a copy because it {@link #isRequired}. */
    public static List<DataVolume> required(ClusterView view, PodState pod) {
        return isRequired(view, pod)
                ? DataVolume.allOf(view, pod).stream().filter(PodLocality::mayAttract).toList()
                : List.of();
    }

    /** The same for a member, whose role may require it, too. */
    public static List<DataVolume> required(ClusterView view, Role role, PodState pod) {
        return role.dataLocality().mode() == Mode.Required
                ? DataVolume.of(view, role, pod)
                : required(view, pod);
    }

    /**
     * Whether a volume attracts pods, or may turn out to. A file server is likely to share one for
     * many nodes.
     */
    public static boolean mayAttract(DataVolume data) {
        @Nullable VolumeState volume = data.volume();
        if (volume == null) {
            return !data.unbound();
        }
        return volume.copies() instanceof VolumeState.Copies.Unknown unknown
                ? unknown.silent() && !unknown.unused() && volume.access() != AccessModes.MANY_NODES
                : data.attracts();
    }

    /** The pod's label, whoever wrote it. */
    public static Optional<Mode> label(PodState pod) {
        return Mode.of(pod.labels().get(WellKnown.LOCALITY));
    }
}
