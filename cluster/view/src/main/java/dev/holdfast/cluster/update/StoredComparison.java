package dev.holdfast.cluster.update;

import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.policy.document.Printable;
import dev.holdfast.policy.document.ValuePath;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.ListedFact;
import dev.holdfast.view.manifest.ChangedField;
import dev.holdfast.view.manifest.PodUpdate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Compares the objects of one manifest with the stored ones, and collects what the controllers
 * would do about the differences. Each field that differs is planned, replaces the pods, or is
 * listed in {@link #fields}.
 *
 * <p>A cluster's state may not show whether pods are replaced: {@code holdfast dump} leaves out
 * most of a pod template. The plan is then made twice, with one instance of this class for each
 * outcome. For one thread.
 */
public final class StoredComparison {
    private static final String RESTARTED = "kubectl.kubernetes.io/restartedAt";

    /** The fields that steer an update, and that people also set with {@code kubectl patch}. */
    private static final Set<String> STEERING = Set.of("paused", "strategy", "updateStrategy");

    private final ClusterView view;
    private final boolean replacesIfUnsure;
    private final Set<ChangedField> fields = new LinkedHashSet<>();
    private final Set<String> undecided = new TreeSet<>();
    private final List<PodUpdate> updates = new ArrayList<>();

    /**
     * Starts a comparison with a cluster.
     *
     * @param replacesIfUnsure the outcome for the pods of which the cluster's state does not show
     *     it
     */
    public StoredComparison(ClusterView view, boolean replacesIfUnsure) {
        this.view = view;
        this.replacesIfUnsure = replacesIfUnsure;
    }

    public ClusterView view() {
        return view;
    }

    /** Returns a stored object, if it was read whole. */
    public Optional<Map<?, ?>> stored(ObjectId id) {
        return view.listed()
                .about(ListedFact.StoredObject.class, id.toString())
                .findFirst()
                .<Map<?, ?>>map(ListedFact.StoredObject::object)
                .filter(object ->
                        !id.group().equals("apps")
                                || ValuePath.of("spec.template.spec.containers").read(object)
                                        != null);
    }

    private List<FieldDifference> differences(ObjectId id, Map<?, ?> manifest) {
        return stored(id)
                .map(stored -> FieldDifference.between(manifest, stored))
                .orElse(List.of());
    }

    /** Returns what applying an object changes, and notes the fields that cannot be replayed. */
    public ObjectChange of(ObjectId id, Map<?, ?> manifest) {
        Optional<FieldEffects> table = FieldEffects.of(id).filter(_ -> stored(id).isPresent());
        if (table.isEmpty()) {
            return ObjectChange.NOT_SHOWN;
        }
        ObjectChange change = ObjectChange.NONE;
        for (FieldDifference field : differences(id, manifest)) {
            if (counts(id, field, table.get())) {
                change = change.and(of(id, field, table.get().of(field)));
            }
        }
        return change;
    }

    private static boolean counts(ObjectId id, FieldDifference field, FieldEffects table) {
        return switch (field.kind()) {
            case CHANGED -> true;
            case OF_OTHERS -> false;
            case DOUBTFUL ->
                    field.stored()
                            .filter(value ->
                                    table.isFilled(field)
                                            || field.path().getLast().equals(RESTARTED)
                                            || (isCustom(id) && isZero(value)))
                            .isEmpty();
        };
    }

    private static boolean isCustom(ObjectId id) {
        return id.group().contains(".");
    }

    /** An operator that writes its resource back adds these for the fields that it has not set. */
    private static boolean isZero(Object value) {
        return value.equals(Map.of()) || value.equals(false);
    }

    private ObjectChange of(ObjectId id, FieldDifference field, FieldEffects.Effect effect) {
        boolean certain = field.kind() == FieldDifference.Kind.CHANGED;
        boolean refused = effect == FieldEffects.Effect.REFUSED && certain && isStored(id, field);
        boolean mayBeRemoved =
                !certain
                        && field.stored().isPresent()
                        && (effect == FieldEffects.Effect.REFUSED
                                || effect == FieldEffects.Effect.STORAGE);
        if (effect == FieldEffects.Effect.UNKNOWN || refused || mayBeRemoved) {
            fields.add(
                    new ChangedField(
                            id.kind() + " " + key(id),
                            Printable.escape(
                                    refused
                                            ? String.join(".", field.path().subList(0, 2))
                                            : field.text()),
                            refused));
        }
        Replacement pods =
                switch (effect) {
                    case REPLACES -> certain ? Replacement.CERTAIN : Replacement.MAYBE;
                    case MAY_REPLACE, UNKNOWN -> Replacement.MAYBE;
                    case PLANNED, STORAGE, REFUSED, FILLED -> Replacement.NONE;
                };
        return new ObjectChange(
                pods,
                certain && effect == FieldEffects.Effect.STORAGE,
                certain ? Set.of(field.text()) : Set.of());
    }

    /** A field that a dump lacks is no change. */
    private boolean isStored(ObjectId id, FieldDifference field) {
        return stored(id).map(ValuePath.of("spec." + field.path().get(1))::read).isPresent();
    }

    /** Whether an object's spec is known to equal the stored one. */
    public boolean isUnchanged(ObjectId id, Map<?, ?> manifest) {
        return stored(id).isPresent()
                && differences(id, manifest).stream()
                        .filter(field -> field.path().getFirst().equals("spec"))
                        .allMatch(field ->
                                field.kind() == FieldDifference.Kind.OF_OTHERS
                                        || (field.kind() == FieldDifference.Kind.DOUBTFUL
                                                && field.stored()
                                                        .filter(StoredComparison::isZero)
                                                        .isPresent()));
    }

    /**
     * Returns a workload as it would be stored, as far as its update strategy goes. A pause or a
     * partition that somebody else has set outlives the apply.
     */
    public Map<?, ?> steered(ObjectId id, Map<?, ?> manifest) {
        Map<?, ?> merged = manifest;
        for (FieldDifference field : differences(id, manifest)) {
            if (field.stored().isPresent()
                    && field.path().getFirst().equals("spec")
                    && STEERING.contains(field.path().get(1))
                    && (field.kind() == FieldDifference.Kind.OF_OTHERS
                            || (field.kind() == FieldDifference.Kind.DOUBTFUL
                                    && !replaces(id, Replacement.MAYBE)))) {
                merged = with(merged, field.path(), field.stored().get());
            }
        }
        return merged;
    }

    private static Map<?, ?> with(Map<?, ?> object, List<String> path, Object value) {
        Map<Object, Object> copy = new LinkedHashMap<>(object);
        Map<?, ?> inner = object.get(path.getFirst()) instanceof Map<?, ?> its ? its : Map.of();
        copy.put(
                path.getFirst(),
                path.size() == 1 ? value : with(inner, path.subList(1, path.size()), value));
        return copy;
    }

    /** Decides whether a running pod of an object is replaced, and notes it if that is a guess. */
    public boolean replaces(ObjectId id, Replacement replacement) {
        if (replacement == Replacement.MAYBE) {
            undecided.add(key(id));
            return replacesIfUnsure;
        }
        return replacement == Replacement.CERTAIN;
    }

    /** Returns {@code namespace/name}. */
    public static String key(ObjectId id) {
        return id.namespace() + "/" + id.name();
    }

    /** Notes that a running pod without a controller gets another image. */
    void changesBarePod(ObjectId id) {
        fields.add(new ChangedField(id.kind() + " " + key(id), "spec.containers.image", false));
    }

    /** Records what a controller would do. */
    public void add(PodUpdate update) {
        updates.add(update);
    }

    public List<PodUpdate> updates() {
        return List.copyOf(updates);
    }

    /** The changed fields that the API server refuses, or whose effect is not known. */
    public List<ChangedField> fields() {
        return List.copyOf(fields);
    }

    /** The objects, as {@code namespace/name}, of which {@link #replaces} had to guess. */
    public List<String> undecided() {
        return List.copyOf(undecided);
    }
}
