package dev.holdfast.presets.facts;

import dev.holdfast.policy.LabelSelector;
import dev.holdfast.presets.format.Preset;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.presets.recognition.DatabaseSettings;
import dev.holdfast.presets.recognition.DatabaseSettings.Trace;
import dev.holdfast.presets.recognition.OperatorPods;
import dev.holdfast.presets.recognition.RecognisedDatabase;
import dev.holdfast.presets.recognition.Workload;
import dev.holdfast.presets.vendor.StorageOperator;
import dev.holdfast.presets.vendor.all.StorageOperators;
import dev.holdfast.replica.UsableNodes;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Copies;
import dev.holdfast.view.DatabaseFacts;
import dev.holdfast.view.DatabaseNeed;
import dev.holdfast.view.DiskFacts;
import dev.holdfast.view.NeededPods;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.RoleMembers;
import dev.holdfast.view.VolumeState;
import dev.holdfast.view.database.ApiPromotion;
import dev.holdfast.view.database.PodCreator;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A policy says how a database keeps its data, but not what is unhealthy now, or what else the
 * database needs: a ZooKeeper, a proxy, its operator, or a storage system. Presets, the
 * descriptions of operators' and charts' databases, say how to find that out. This class gathers it
 * into the {@link DatabaseFacts} of one namespace, for both the commands and the service.
 */
public final class PresetFacts {
    private final ClusterView view;
    private final String namespace;
    private final PresetResources resources;
    private final Others others;
    private final HealthSigns signs;
    private final UnreadByPod unreadObjects;
    private final Map<String, Set<DatabaseNeed>> neededDatabases = new HashMap<>();
    private final Map<String, List<String>> notFound = new HashMap<>();
    private final Map<String, ApiPromotion> promotions = new HashMap<>();
    private final Map<String, Set<NeededPods>> neededPods = new HashMap<>();
    private final Map<String, PodCreator> creators = new HashMap<>();
    private final Map<String, String> storageByVolume = new HashMap<>();
    private final Map<String, Set<String>> unread = new HashMap<>();

    /**
     * The databases that others may need.
     *
     * @param offers gives the databases of a namespace
     * @param storage all storage systems; if empty, only the namespace that a volume names is
     *     searched
     */
    public record Others(
            Function<String, OfferedDatabases> offers, List<InClusterStorage> storage) {}

    private PresetFacts(
            ClusterView view,
            String namespace,
            PresetResources resources,
            Others others,
            UnreadByPod unreadObjects) {
        this.unreadObjects = unreadObjects;
        this.view = view;
        this.namespace = namespace;
        this.resources = resources;
        this.others = others;
        this.signs = new HealthSigns(view);
    }

    /**
     * The facts of a namespace, without {@linkplain DatabaseFacts.Needs#assumed assumed policies}.
     *
     * @param view the cluster without facts, and with a policy for each database that is judged
     * @param databases the recognised databases of the namespace
     * @param unreadObjects has those with settings, and gets those that tell of health and needs
     */
    public static DatabaseFacts of(
            ClusterView view,
            String namespace,
            List<RecognisedDatabase> databases,
            PresetResources resources,
            Others others,
            DrainConsent consent,
            UnreadByPod unreadObjects) {
        PresetFacts facts = new PresetFacts(view, namespace, resources, others, unreadObjects);
        databases.forEach(facts::add);
        facts.addStorage();
        return new DatabaseFacts(
                facts.signs.signs(),
                new DatabaseFacts.Needs(
                        listed(facts.neededDatabases),
                        facts.notFound,
                        facts.storageByVolume,
                        /* assumed= */ Map.of(),
                        facts.promotions,
                        listed(facts.neededPods),
                        facts.creators),
                listed(facts.unread),
                /* pending= */ Set.of(),
                RiskAcceptance.of(view, namespace, databases, resources, consent),
                LiveMigration.pods(view, namespace, resources),
                DiskFacts.NONE,
                unreadObjects.in(namespace));
    }

    private static <T> Map<String, List<T>> listed(Map<String, Set<T>> sets) {
        return sets.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, each -> List.copyOf(each.getValue())));
    }

    /**
     * Records how a database fails over, its signs of bad health, and the proxies and databases
     * that it needs.
     */
    private void add(RecognisedDatabase database) {
        Preset preset = database.preset();
        preset.promotion().ifPresent(promotes -> addPromotion(database, promotes));
        preset.creator().ifPresent(creator -> addCreator(database, creator));
        if (!preset.readsHealth() && preset.needs().isEmpty()) {
            return;
        }
        Set<String> policies = database.policies(view);
        DatabaseSettings settings = new DatabaseSettings(view, noting(policies), database);
        Trace health = new Trace();
        signs.add(database, settings.tracing(health));
        if (database.pods().size() > 1) {
            noteUnread(database, policies, health);
        }
        for (Preset.Need need : preset.needs()) {
            if (!policies.isEmpty() && applies(need, database, policies, settings)) {
                if (need.proxy().orElse(false)) {
                    addProxy(database, policies, need);
                    continue;
                }
                List<DatabaseNeed> needed =
                        new DependencyFinder(others.offers, database, policies, need)
                                .find(settings);
                for (String policy : policies) {
                    addNeededDatabases(policy, needed);
                    if (needed.isEmpty()) {
                        notFound.computeIfAbsent(policy, _ -> new ArrayList<>()).add(need.what());
                    }
                }
            }
        }
    }

    /**
     * Whether a database has a need. If only an unread object says so, that matters where a
     * database of the needed sort exists.
     */
    private boolean applies(
            Preset.Need need,
            RecognisedDatabase database,
            Set<String> policies,
            DatabaseSettings settings) {
        Trace condition = new Trace();
        boolean applies =
                need.when().map(when -> when.holds(settings.tracing(condition))).orElse(true);
        if (!applies
                && !condition.unread().isEmpty()
                && !new DependencyFinder(others.offers, database, policies, need)
                        .find(settings)
                        .isEmpty()) {
            noteUnread(database, policies, condition);
        }
        return applies;
    }

    /**
     * Records the pods that clients connect through, such as Pgpool. They share the labels in
     * {@code same} with the database, and {@code like} matches their name or the value of a label.
     */
    private void addProxy(RecognisedDatabase database, Set<String> policies, Preset.Need need) {
        Map<String, String> same = new HashMap<>(database.pods().getFirst().labels());
        same.keySet().retainAll(need.same());
        policies.forEach(policy ->
                addNeededPods(
                        policy,
                        new NeededPods(
                                need.what(),
                                NeededPods.Purpose.CLIENTS,
                                namespace,
                                new LabelSelector(same, List.of()),
                                need.like().pattern())));
    }

    /**
     * Records that a failover needs the operator, if it is installed once. Of several
     * installations, nothing tells which one serves this namespace.
     */
    private void addOperator(RecognisedDatabase database, String image) {
        List<NeededPods> installed =
                OperatorPods.of(view, image).stream()
                        .map(pod ->
                                new NeededPods(
                                        "its operator",
                                        NeededPods.Purpose.PROMOTION,
                                        pod.namespace(),
                                        LabelSelector.EVERYTHING,
                                        "^" + Pattern.quote(Workload.name(pod) + "-")))
                        .distinct()
                        .toList();
        if (installed.size() == 1) {
            database.policies(view).forEach(policy -> addNeededPods(policy, installed.getFirst()));
        }
    }

    /**
     * Records, for a database that fails over through the API server, its primaries and when they
     * step down without the API server. Patroni's {@code failsafe_mode} decides that, or else
     * CloudNativePG's isolation check.
     */
    private void addPromotion(RecognisedDatabase database, Preset.Promotes promotes) {
        DatabaseSettings settings = new DatabaseSettings(view, resources, database);
        if (promotes.when().map(when -> when.holds(settings)).orElse(true)) {
            ApiPromotion promotion =
                    new ApiPromotion(
                            database.pods().stream()
                                    .filter(pod ->
                                            promotes.primary().holds(settings.of(List.of(pod))))
                                    .map(PodState::name)
                                    .collect(Collectors.toSet()),
                            promotes.failsafe()
                                    .map(setting -> stepsDown(setting.value(settings)))
                                    .or(() ->
                                            promotes.isolationCheck()
                                                    .filter(on -> on.holds(settings))
                                                    .map(_ ->
                                                            ApiPromotion.StepsDown
                                                                    .WITHOUT_ANY_MEMBER))
                                    .orElse(ApiPromotion.StepsDown.NEVER),
                            promotes.operator());
            database.policies(view).forEach(policy -> promotions.put(policy, promotion));
            promotes.operator().ifPresent(image -> addOperator(database, image));
        }
    }

    private void addCreator(RecognisedDatabase database, Preset.Creator creator) {
        DatabaseSettings settings = new DatabaseSettings(view, resources, database);
        PodCreator operator =
                new PodCreator(
                        creator.labels(),
                        creator.paused().filter(when -> when.holds(settings)).isPresent());
        database.pods().forEach(pod -> creators.put(pod.name(), operator));
    }

    private static ApiPromotion.StepsDown stepsDown(Optional<Object> failsafe) {
        return switch (failsafe.map(Object::toString).orElse("")) {
            case "true" -> ApiPromotion.StepsDown.WITHOUT_ANY_MEMBER;
            case "false" -> ApiPromotion.StepsDown.ALWAYS;
            default -> ApiPromotion.StepsDown.UNKNOWN;
        };
    }

    /** A person's policy declares what the database needs, so a dump of its pods is enough. */
    private void noteUnread(RecognisedDatabase database, Set<String> policies, Trace trace) {
        boolean declared =
                policies.stream()
                        .flatMap(key -> view.policy(key).stream())
                        .noneMatch(members -> members.policy().generated());
        unreadObjects.add(
                database,
                database.pods(),
                trace.unread().stream().filter(it -> !(declared && it.inDump())).toList());
    }

    /** Wraps the resources, so that each kind that cannot be listed is noted for these policies. */
    private PresetResources noting(Set<String> policies) {
        return new PresetResources() {
            @Override
            public Optional<Map<String, Map<?, ?>>> in(Kind kind, String in) {
                var objects = resources.in(kind, in);
                if (objects.isEmpty()) {
                    policies.forEach(policy ->
                            unread.computeIfAbsent(policy, _ -> new TreeSet<>())
                                    .add(whyUnlisted(kind, in)));
                }
                return objects;
            }

            @Override
            public boolean mayLack(Kind kind, String in) {
                return resources.mayLack(kind, in);
            }

            @Override
            public String whyUnlisted(Kind kind, String in) {
                return resources.whyUnlisted(kind, in);
            }
        };
    }

    private void addNeededDatabases(String policy, List<DatabaseNeed> needs) {
        if (!needs.isEmpty()) {
            neededDatabases.computeIfAbsent(policy, _ -> new LinkedHashSet<>()).addAll(needs);
        }
    }

    private void addNeededPods(String policy, NeededPods needed) {
        neededPods.computeIfAbsent(policy, _ -> new LinkedHashSet<>()).add(needed);
    }

    private void addPodsOfDriver(String policy, String driver) {
        for (StorageOperator operator : StorageOperators.ALL) {
            operator.neededPods(driver).forEach(needed -> addNeededPods(policy, needed));
        }
    }

    /** Records which storage systems and driver pods each policy needs for its members' volumes. */
    private void addStorage() {
        // Volumes of one StorageClass say the same.
        Map<Map<String, String>, List<DatabaseNeed>> needsByAttributes = new HashMap<>();
        for (PolicyMembers policy : view.policies(namespace)) {
            for (RoleMembers role : policy.roles()) {
                role.all()
                        .forEach((_, pod) -> {
                            UsableNodes.drivers(view, pod)
                                    .forEach(driver ->
                                            addPodsOfDriver(policy.policy().key(), driver));
                            for (PodState.Mount mount : pod.claims()) {
                                Optional.ofNullable(view.claim(namespace, mount.claim()))
                                        .flatMap(ClaimState::volume)
                                        .map(view::volume)
                                        .filter(PresetFacts::mayBeInClusterStorage)
                                        .ifPresent(volume ->
                                                addVolume(
                                                        policy.policy().key(),
                                                        volume,
                                                        needsByAttributes));
                            }
                        });
            }
        }
    }

    /**
     * Whether a volume may belong to a storage system in the cluster. The StorageClass of a planned
     * volume may have a parameter that overrides its pool.
     */
    private static boolean mayBeInClusterStorage(VolumeState volume) {
        return !(volume.copies() instanceof Copies.Listed)
                && !(volume.isPlanned()
                        && volume.copies() instanceof Copies.Unknown unknown
                        && unknown.silent());
    }

    private void addVolume(
            String policy,
            VolumeState volume,
            Map<Map<String, String>, List<DatabaseNeed>> needsByAttributes) {
        List<InClusterStorage> storage =
                others.storage.isEmpty()
                        ? StorageOperators.first(it -> it.namespaceOf(volume))
                                .map(others.offers)
                                .map(OfferedDatabases::storage)
                                .orElse(List.of())
                        : others.storage;
        if (storage.isEmpty()) {
            return;
        }
        Map<String, String> names = new HashMap<>(volume.attributes());
        names.put("driver", volume.driver());
        List<DatabaseNeed> needs =
                needsByAttributes.computeIfAbsent(
                        names,
                        _ ->
                                storage.stream()
                                        .flatMap(keeper -> keeper.neededBy(names).stream())
                                        .toList());
        addNeededDatabases(policy, needs);
        needs.stream()
                .findFirst()
                .ifPresent(first ->
                        storageByVolume.put(volume.name(), first.what() + " " + first.policy()));
    }
}
