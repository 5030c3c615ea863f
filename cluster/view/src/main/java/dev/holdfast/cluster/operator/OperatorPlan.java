package dev.holdfast.cluster.operator;

import dev.holdfast.cluster.document.Field;
import dev.holdfast.cluster.document.MalformedObjectException;
import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.cluster.object.ObjectReader;
import dev.holdfast.cluster.object.ObservedObject;
import dev.holdfast.cluster.object.PodReader;
import dev.holdfast.cluster.storage.StorageReader;
import dev.holdfast.cluster.update.ObjectChange;
import dev.holdfast.cluster.update.Replacement;
import dev.holdfast.cluster.update.StoredComparison;
import dev.holdfast.replica.DataPins;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.StatefulSetState;
import dev.holdfast.view.manifest.Rollout;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Collects what would change in the cluster if an operator's resource for one database were
 * applied. The class for the operator, such as {@link StrimziPods}, calls {@link #pool} for each
 * set of pods that the resource asks for. This class compares those with the running pods, and
 * notes which are new, recreated or removed. {@link #rollout} returns the result. For one thread.
 */
final class OperatorPlan {
    /** The most pods that one database may ask for, which is as many as a plan places. */
    private static final int MOST_PODS = 1000;

    private final ObjectReader reader = new ObjectReader(new StorageReader(List.of()), true);
    private final ObjectId database;
    private final ClusterView view;
    private final ObjectChange change;
    private final OperatorUpdate update;
    private final OperatorClaims claims;
    private final Set<String> owners = new LinkedHashSet<>();
    private final List<Change> changes = new ArrayList<>();
    private final List<PodState> leaving = new ArrayList<>();
    private final Set<String> unknown = new LinkedHashSet<>();
    private final Set<String> assumed = new LinkedHashSet<>();
    private int counted;

    OperatorPlan(ObjectId database, StoredComparison comparison, ObjectChange change) {
        this.database = database;
        this.view = comparison.view();
        this.change = change;
        this.update = new OperatorUpdate(database, comparison);
        this.claims = new OperatorClaims(view, database.namespace(), changes, unknown);
    }

    /** What the resources change in the stored ones. */
    ObjectChange change() {
        return change;
    }

    /** Sets how the operator replaces pods. Without this, it waits while a member is down. */
    void updatesInOrder(OperatorUpdate.Order order) {
        update.inOrder(order);
    }

    /** Whether the calls of {@link #pool} so far replace a running pod. */
    boolean replacesPods() {
        return update.replacesPods();
    }

    /**
     * Returns the newest pod with these labels, without what Holdfast has added to it. It shows
     * what the operator's own configuration adds.
     */
    Optional<PodState> newest(Map<String, String> labels) {
        return pods(labels).stream()
                .max(Comparator.comparingLong(PodState::created))
                .map(pod -> DataPins.without(view, pod));
    }

    /** The name of the database. */
    String name() {
        return database.name();
    }

    /** Reads a number of pods from the resource, and counts it against {@link #MOST_PODS}. */
    int count(Field field, int whenAbsent) {
        int count = field.number(whenAbsent);
        if (count < 0 || count > MOST_PODS - counted) {
            throw new MalformedObjectException(
                    field.path(),
                    "must be between 0 and %d for a plan, not %d"
                            .formatted(MOST_PODS - counted, count));
        }
        counted += count;
        return count;
    }

    /** The pods with these labels, sorted by name; not those of Jobs. */
    List<PodState> pods(Map<String, String> labels) {
        return view.pods(database.namespace()).stream()
                .filter(PolicyMembers::counts)
                .filter(pod -> pod.labels().entrySet().containsAll(labels.entrySet()))
                .sorted(Comparator.comparing(PodState::name))
                .toList();
    }

    /** The pods with these labels that are called {@code STEM-NUMBER}, by their numbers. */
    SortedMap<Integer, PodState> numbered(String stem, Map<String, String> labels) {
        SortedMap<Integer, PodState> found = new TreeMap<>();
        pods(labels).forEach(pod -> number(stem, pod.name()).ifPresent(n -> found.put(n, pod)));
        return found;
    }

    /** The numbers of the claims without a pod that are called {@code STEM-NUMBER}, sorted. */
    List<Integer> idleClaims(String stem) {
        return view.idleClaims(database.namespace()).stream()
                .flatMap(claim -> number(stem, claim.name()).stream())
                .sorted()
                .toList();
    }

    /** The number of a name {@code STEM-NUMBER}. */
    static Optional<Integer> number(String stem, String name) {
        String rest = name.startsWith(stem + "-") ? name.substring(stem.length() + 1) : "";
        return rest.matches("[0-9]{1,9}") ? Optional.of(Integer.parseInt(rest)) : Optional.empty();
    }

    /** Notes something that cannot be predicted from the resource, as a clause for the answer. */
    void unknown(String clause) {
        unknown.add(clause);
    }

    /** Notes an assumption of the prediction, as a sentence for the answer. */
    void assume(String sentence) {
        assumed.add(sentence);
    }

    /** Counts pods as members of the database, whatever becomes of them. */
    void include(Collection<PodState> pods) {
        pods.forEach(pod -> pod.owner().ifPresent(owner -> owners.add(owner.name())));
    }

    /**
     * Records a StatefulSet that the operator wants.
     *
     * @param labels select its running pods
     */
    void statefulSet(String name, Map<String, String> labels, int replicas, PodTemplate template) {
        pool(
                new PodState.Owner("StatefulSet", name),
                numbered(name, labels),
                IntStream.range(0, replicas).boxed().toList(),
                template);
    }

    /**
     * Records the changes that turn one set of running pods into the set that the operator wants.
     *
     * @param owner controls the pods, which are named after it
     * @param running its pods now
     * @param wanted the numbers of its pods afterwards
     */
    void pool(
            PodState.Owner owner,
            SortedMap<Integer, PodState> running,
            Collection<Integer> wanted,
            PodTemplate template) {
        // Each pod counts as one object, plus one for each claim and for every ten volumes.
        if (changes.size()
                        + update.size()
                        + wanted.size()
                                * (1L
                                        + template.claims().size()
                                        + template.spec().at("volumes").items().size() / 10)
                > Operators.MOST_OBJECTS) {
            throw Operators.tooMany();
        }
        owners.add(owner.name());
        include(running.values());
        @Nullable StatefulSetState statefulSet = view.owner(database.namespace(), owner.name());
        // Where the owner is a StatefulSet of the cluster, its size and labels change too.
        if (statefulSet != null) {
            Map<String, String> labels = new HashMap<>(statefulSet.templateLabels());
            labels.putAll(template.labels());
            changes.add(
                    new Change.StatefulSetPut(
                            statefulSet
                                    .withReplicas(wanted.size())
                                    .withTemplate(pod -> pod.labels = labels)));
        }
        running.forEach((number, pod) -> {
            if (!wanted.contains(number)) {
                leaving.add(pod);
            }
        });
        if (running.size() != wanted.size() || !running.keySet().containsAll(wanted)) {
            update.resizes();
        }
        boolean otherClaims =
                change.storage()
                        || (statefulSet != null && OperatorClaims.differ(statefulSet, template));
        if (otherClaims && !running.isEmpty() && !wanted.isEmpty()) {
            update.changesClaims();
        }
        if (wanted.isEmpty()) {
            return;
        }
        PodState sample =
                template.completed(
                        pod(owner, owner.name() + "-" + wanted.iterator().next(), template));
        for (int number : wanted) {
            String name = owner.name() + "-" + number;
            PodState made =
                    sample.with(pod -> {
                        pod.name = name;
                        pod.claims =
                                PodReader.mounts(
                                        Field.root(Map.of("volumes", volumes(name, template))),
                                        name);
                    });
            @Nullable PodState now = running.get(number);
            if (now == null) {
                template.claims().forEach(claim -> claims.add(claim, made.name()));
                changes.add(new Change.PodPut(made));
            } else {
                keepOrReplace(now, made, template, otherClaims);
            }
        }
    }

    /** Records what becomes of a running member. It gets the new labels in any case. */
    private void keepOrReplace(
            PodState now, PodState made, PodTemplate template, boolean otherClaims) {
        Set<String> has = claimsOf(now);
        boolean otherMounts =
                has.size() < made.claims().size()
                        || (change.storage() && !has.equals(claimsOf(made)));
        if (otherMounts) {
            update.changesClaims();
            template.claims().forEach(claim -> claims.add(claim, made.name()));
        }
        if (change.storage() && !update.stopsAll()) {
            template.claims().forEach(claim -> claims.checkSize(claim, made.name()));
        }
        Map<String, String> labels = new HashMap<>(now.labels());
        labels.putAll(made.labels());
        PodState kept = now.with(pod -> pod.labels = labels);
        PodState next =
                recreated(kept, made)
                        .with(pod -> pod.claims = otherMounts ? made.claims() : now.claims());
        update.add(
                now,
                otherMounts || (otherClaims && update.stopsAll())
                        ? Replacement.CERTAIN
                        : change.pods().given(now.differsFrom(made)),
                kept,
                next);
    }

    /** Records a member whose template is not in the files. It only restarts with the others. */
    void keepOrRestart(PodState now) {
        update.add(now, change.pods(), now, recreated(now, DataPins.without(view, now)));
    }

    /** Whether the operator has anything to do for the calls of {@link #pool} so far. */
    boolean changesPods() {
        return change.pods() != Replacement.NONE || change.storage() || update.isResize();
    }

    private static Set<String> claimsOf(PodState pod) {
        return pod.claims().stream()
                .map(PodState.Mount::claim)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Returns a pod as it is after its recreation: unscheduled, with the new constraints and needs,
     * and with its old claims.
     */
    private static PodState recreated(PodState now, PodState made) {
        return now.with(pod -> {
            pod.constraints = made.constraints();
            pod.needs = made.needs();
            pod.node = Optional.empty();
            pod.reservedNode = Optional.empty();
            pod.ready = false;
            pod.terminating = false;
            pod.created = 0;
        });
    }

    /** Returns a pod's volumes. A claim replaces the template's volume of the same name. */
    private static List<Object> volumes(String name, PodTemplate template) {
        List<Object> volumes = new ArrayList<>();
        for (Field volume : template.spec().at("volumes").items()) {
            String called = volume.at("name").text();
            if (template.claims().stream().noneMatch(claim -> claim.volume().equals(called))) {
                volumes.add(PodTemplate.fields(volume));
            }
        }
        for (PodTemplate.Claim claim : template.claims()) {
            Object source = Map.of("claimName", claim.name().apply(name));
            volumes.add(Map.of("name", claim.volume(), "persistentVolumeClaim", source));
        }
        return volumes;
    }

    /** Builds a pod as plain maps, and reads it like a real one. */
    private PodState pod(PodState.Owner owner, String name, PodTemplate template) {
        Map<Object, Object> spec = PodTemplate.fields(template.spec());
        spec.put("volumes", volumes(name, template));
        Object controller = Map.of("kind", owner.kind(), "name", owner.name(), "controller", true);
        Object metadata =
                Map.of(
                        "name",
                        name,
                        "namespace",
                        database.namespace(),
                        "labels",
                        template.labels(),
                        "annotations",
                        template.annotations(),
                        "ownerReferences",
                        List.of(controller));
        Map<String, Object> pod =
                Map.of("apiVersion", "v1", "kind", "Pod", "metadata", metadata, "spec", spec);
        try {
            return ((ObservedObject.OfPod) reader.read(pod).orElseThrow()).pod();
        } catch (MalformedObjectException e) {
            throw new MalformedObjectException(
                    "spec", "makes a wrong pod: " + e.problems().getFirst());
        }
    }

    /** Returns the pods that the calls of {@link #pool} so far have removed. */
    List<PodState> leaving() {
        return leaving;
    }

    /** Returns the result, and records the update of the running pods in the comparison. */
    Rollout rollout() {
        changes.addAll(update.finish());
        return new Rollout(
                database.namespace(),
                database.name(),
                owners,
                changes,
                leaving,
                List.copyOf(unknown),
                List.copyOf(assumed));
    }
}
