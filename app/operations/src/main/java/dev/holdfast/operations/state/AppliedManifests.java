package dev.holdfast.operations.state;

import dev.holdfast.cluster.AppliedObjects;
import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.cluster.object.UnplannedPods;
import dev.holdfast.cluster.update.ComparedKinds;
import dev.holdfast.cluster.update.StoredComparison;
import dev.holdfast.cluster.update.WorkloadManifest;
import dev.holdfast.dryrun.plan.ManifestUpdates;
import dev.holdfast.dryrun.plan.Manifests;
import dev.holdfast.dryrun.plan.PlacementReview;
import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.policy.document.ValuePath;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.view.Change;
import dev.holdfast.view.PodState;
import dev.holdfast.view.manifest.ManifestObject;
import dev.holdfast.view.manifest.PlannedWorkload;
import dev.holdfast.view.manifest.Rollout;
import dev.holdfast.view.manifest.UnrenderedKind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Works out what applying the objects of a plan would do to a cluster: which pods its workloads and
 * operators would create or remove, and which of its resources presets would read afterwards.
 */
public final class AppliedManifests {
    private AppliedManifests() {}

    /**
     * Translates the objects.
     *
     * @param first changes that come before them
     */
    public static Manifests of(List<Change> first, AppliedObjects applied, Situation situation) {
        return of(first, applied, situation, false);
    }

    /** Returns the namespaces whose stored objects {@link #of} compares, if the view has them. */
    public static Set<String> namespacesOf(AppliedObjects applied) {
        return applied.accounts().keySet().stream()
                .filter(ComparedKinds::has)
                .map(ObjectId::namespace)
                .collect(Collectors.toSet());
    }

    /**
     * Translates the objects for one outcome.
     *
     * @param replacesIfUnsure see {@link StoredComparison}
     */
    private static Manifests of(
            List<Change> first,
            AppliedObjects applied,
            Situation situation,
            boolean replacesIfUnsure) {
        StoredComparison comparison = new StoredComparison(situation.view(), replacesIfUnsure);
        Map<ObjectId, Map<?, ?>> present = OperatorResources.foundIn(situation);
        Map<ObjectId, ManifestObject> accounts = accounts(applied, situation);
        applied.resources()
                .forEach((id, object) -> {
                    if (UnrenderedKind.has(id.group(), id.kind())
                            && (hasNoData(object)
                                    || (comparison.isUnchanged(id, object)
                                            && !namesAny(object.get("spec"), accounts.keySet())))) {
                        accounts.computeIfPresent(id, (_, its) -> its.asHarmless());
                    }
                });
        List<PlannedWorkload> workloads = new ArrayList<>();
        int left = PlacementReview.MOST_PODS;
        Map<String, Map<String, List<PodState>>> running = new HashMap<>();
        for (var each : applied.workloads().entrySet()) {
            List<PodState> own =
                    running.computeIfAbsent(
                                    each.getKey().namespace(),
                                    namespace -> byWorkload(situation.view().pods(namespace)))
                            .getOrDefault(each.getKey().name(), List.of());
            Optional<PlannedWorkload> planned = each.getValue().in(comparison, own, left);
            if (planned.isPresent()) {
                workloads.add(planned.get());
                left -= planned.get().pods().size();
            } else {
                accounts.computeIfPresent(
                        each.getKey(), (_, its) -> its.as(ManifestObject.Use.unplanned));
            }
        }
        List<Change> changes =
                Stream.of(first, applied.changesIn(comparison)).flatMap(List::stream).toList();
        List<Rollout> rollouts = applied.rollouts(comparison, present);
        return new Manifests(
                changes,
                rollouts,
                applied.resources().isEmpty()
                        ? Optional.empty()
                        : Optional.of(situation.resources().with(overlay(present, applied))),
                workloads,
                List.copyOf(accounts.values()),
                new ManifestUpdates(
                        comparison.updates(),
                        comparison.fields(),
                        comparison.undecided(),
                        replacesIfUnsure || comparison.undecided().isEmpty()
                                ? Optional.empty()
                                : Optional.of(of(first, applied, situation, true))));
    }

    /**
     * Whether a release refers to one of some objects, which may change its chart or its values. A
     * HelmRepository decides neither.
     */
    private static boolean namesAny(@Nullable Object value, Set<ObjectId> objects) {
        if (value instanceof Map<?, ?> fields) {
            return (fields.get("kind") instanceof String kind
                            && !kind.equals("HelmRepository")
                            && objects.stream()
                                    .anyMatch(id ->
                                            id.kind().equals(kind)
                                                    && id.name().equals(fields.get("name"))))
                    || fields.values().stream().anyMatch(inner -> namesAny(inner, objects));
        }
        return value instanceof List<?> items
                && items.stream().anyMatch(item -> namesAny(item, objects));
    }

    private static boolean hasNoData(Map<?, ?> object) {
        return ValuePath.of("metadata.annotations").read(object) instanceof Map<?, ?> annotations
                && "none".equals(annotations.get(WellKnown.DATA));
    }

    private static Map<String, List<PodState>> byWorkload(List<PodState> pods) {
        Map<String, List<PodState>> grouped = new HashMap<>();
        pods.forEach(pod ->
                WorkloadManifest.workloadsOf(pod)
                        .forEach(name ->
                                grouped.computeIfAbsent(name, _ -> new ArrayList<>()).add(pod)));
        return grouped;
    }

    /**
     * Decides for each object whether the plan uses it. Presets read ConfigMaps and some custom
     * resources. The resource that makes a database stays unplanned unless its operator is
     * modelled, because any of its fields may move or remove pods.
     */
    private static Map<ObjectId, ManifestObject> accounts(
            AppliedObjects applied, Situation situation) {
        Set<String> read = OperatorResources.types(situation.presets());
        Set<String> ofDatabases = OperatorResources.typesOfDatabases(situation.presets());
        Set<Object> named = values(applied.objects()).collect(Collectors.toSet());
        Map<ObjectId, ManifestObject> accounts = new LinkedHashMap<>(applied.accounts());
        accounts.replaceAll((id, account) -> {
            if (account.use() == ManifestObject.Use.planned) {
                return account;
            }
            if (ofDatabases.contains(id.type()) || UnplannedPods.isOfDatabase(id)) {
                return new ManifestObject(
                        account.kind(),
                        account.name(),
                        ManifestObject.Use.unplanned,
                        Optional.of(
                                UnplannedPods.ofDatabase(
                                        id, applied.resources().getOrDefault(id, Map.of()))),
                        account.nfsMounts(),
                        false);
            }
            boolean isRead =
                    read.contains(id.type())
                            && account.pod().isEmpty()
                            && (!id.type().equals("ConfigMap")
                                    || applied.objects().isEmpty()
                                    || named.contains(id.name()));
            return isRead ? account.as(ManifestObject.Use.used) : account;
        });
        return accounts;
    }

    /** Returns the leaves of a tree. */
    private static Stream<Object> values(@Nullable Object tree) {
        return switch (tree) {
            case Map<?, ?> object -> values(object.values());
            case Collection<?> items -> items.stream().flatMap(AppliedManifests::values);
            case null, default -> Stream.ofNullable(tree);
        };
    }

    /**
     * Returns the applied resources as they would be stored. Each keeps the status of the one that
     * it replaces.
     */
    private static PresetResources overlay(
            Map<ObjectId, Map<?, ?>> present, AppliedObjects applied) {
        List<Map<?, ?>> all = new ArrayList<>();
        applied.resources()
                .forEach((id, object) -> {
                    Map<Object, Object> after = new HashMap<>(object);
                    after.compute(
                            "status", (_, _) -> present.getOrDefault(id, Map.of()).get("status"));
                    after.put("metadata", placed(object.get("metadata"), id));
                    all.add(after);
                });
        return PresetResources.of(all);
    }

    /** Returns metadata with its namespace, which a manifest may leave to the command. */
    private static Map<Object, Object> placed(@Nullable Object metadata, ObjectId id) {
        Map<Object, Object> placed =
                new HashMap<>(metadata instanceof Map<?, ?> its ? its : Map.of());
        placed.put("namespace", id.namespace());
        return placed;
    }
}
