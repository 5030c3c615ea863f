package dev.holdfast.replica;

import dev.holdfast.policy.Amount;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.StorageClassState;
import dev.holdfast.view.VolumeState;
import dev.holdfast.view.VolumeState.Copies;
import dev.holdfast.view.VolumeState.Copy;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The annotation {@link WellKnown#STORED} that speaks for a volume of unknown place, or where to
 * write it.
 *
 * @param kind {@code StorageClass} or {@code PersistentVolume}
 * @param name of that object
 * @param value empty while it has none
 * @param lacksNode whether it names a node that the cluster does not have. It then declares
 *     nothing: its running members would count as down already, and could all be evicted
 */
public record StoredAnnotation(String kind, String name, String value, boolean lacksNode) {
    private static final String NODE = "node/";

    /**
     * The volume's own, else that of its class. Null where there is neither a volume nor a class.
     */
    static @Nullable StoredAnnotation of(
            ClusterView view, @Nullable ClaimState claim, @Nullable VolumeState volume) {
        // A claim binds only to a volume of its own class.
        @Nullable StorageClassState made =
                (claim == null
                                ? Optional.ofNullable(volume).map(VolumeState::storageClass)
                                : claim.storageClass())
                        .map(view::storageClass)
                        .orElse(null);
        if (volume != null && (made == null || !volume.stored().isEmpty())) {
            return of(view, "PersistentVolume", volume.name(), volume.stored());
        }
        return made == null ? null : of(view, "StorageClass", made.name(), made.stored());
    }

    private static StoredAnnotation of(ClusterView view, String kind, String name, String value) {
        boolean lacksNode =
                value.startsWith(NODE) && view.node(value.substring(NODE.length())) == null;
        return new StoredAnnotation(kind, name, value, lacksNode);
    }

    /** The copies that it declares; null without a value, or with one that means nothing. */
    public @Nullable Copies copies() {
        if (value.equals(WellKnown.STORED_OUTSIDE)) {
            return new Copies.Elsewhere("storage outside the cluster, as " + source() + " says");
        }
        if (value.startsWith(NODE) && !lacksNode) {
            Copy only = new Copy(value.substring(NODE.length()), Copy.State.Current);
            return new Copies.Listed(List.of(only), 1, Amount.Word.One, source());
        }
        return value.equals("by-affinity") ? new Copies.FromAffinity() : null;
    }

    /** For example {@code the annotation holdfast.dev/stored of StorageClass nfs}. */
    public String source() {
        return "the annotation " + WellKnown.STORED + " of " + kind + " " + name;
    }

    /** What an answer takes for granted because of it, as a sentence. */
    public String assumption() {
        String where =
                switch (copies()) {
                    case Copies.Elsewhere _ -> "outlive every node and zone";
                    case Copies.Listed _ -> "are stored on node " + value.substring(NODE.length());
                    case null, default -> "have a copy wherever their node affinity matches";
                };
        return "Some volumes %s, as %s says.".formatted(where, source());
    }

    /** What it lacks while it declares nothing, as a clause. */
    String lack() {
        if (lacksNode) {
            return source() + " names a node that the cluster does not have";
        }
        return value.isEmpty()
                ? source() + " can say where it is stored"
                : source() + " must be outside, node/NAME, or by-affinity where there is one";
    }
}
