package dev.holdfast.presets.discovery;

import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.GeneratedRules;
import dev.holdfast.policy.Uncertainty;
import dev.holdfast.presets.discovery.Databases.Known;
import dev.holdfast.presets.facts.InClusterStorage;
import dev.holdfast.presets.facts.LiveMigration;
import dev.holdfast.presets.facts.OfferedDatabases;
import dev.holdfast.presets.facts.PresetFacts;
import dev.holdfast.presets.format.InvalidPresetException;
import dev.holdfast.presets.format.Preset;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.presets.recognition.DataAnnotations;
import dev.holdfast.presets.recognition.DatabaseSettings;
import dev.holdfast.presets.recognition.EmptyStatefulSets;
import dev.holdfast.presets.recognition.MemberDeployments;
import dev.holdfast.presets.recognition.PolicyTree;
import dev.holdfast.presets.recognition.PoolClaims;
import dev.holdfast.presets.recognition.RecognisedDatabase;
import dev.holdfast.presets.recognition.Recognition;
import dev.holdfast.presets.recognition.StoppedPods;
import dev.holdfast.presets.recognition.Workload;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.RoleMembers;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A cluster has databases with policies, databases that Holdfast recognises, and workloads of which
 * it knows nothing. This class gives each workload with data a policy, and returns the result as
 * {@link Databases}. A person's policy comes first, then the annotation {@code holdfast.dev/data},
 * then a preset (the description of an operator's or a chart's databases), then the general rules.
 *
 * <p>The policies exist only in a {@link JudgedView}. An instance is for one call of {@link #with}.
 */
final class Discovery {
    /** The cluster as the caller gave it, without the facts of an earlier discovery. */
    private final ClusterView given;

    /** That cluster with the members of its written policies looked up. */
    private final ClusterView written;

    private final PresetResources resources;
    private final PresetMode judging;

    /** The cluster to which each step adds its policies, labels and stand-ins. */
    private final JudgedView judged;

    private final Map<String, Known> known = new TreeMap<>();

    /** The policies of the general rules, by the owners of their pods. */
    private final Map<String, Set<String>> unknown = new TreeMap<>();

    private final Map<String, List<Workload>> unjudged = new HashMap<>();

    private final DatabaseGrowth growth = new DatabaseGrowth();
    private final List<InClusterStorage> storageByVolume = new ArrayList<>();
    private final Function<String, Optional<OfferedDatabases>> elsewhere;
    private final Map<String, OfferedDatabases> offers = new HashMap<>();

    /** Storage systems that no preset's policy judges, with the roles that would keep volumes. */
    private final Map<RecognisedDatabase, List<InClusterStorage.Role>> foreignStorage =
            new LinkedHashMap<>();

    /** Whether a pod keeps data, by its key, where an annotation or a preset tells. */
    private final Map<String, Boolean> keepsData = new HashMap<>();

    /** The keys of the pods of which a preset says that they keep data, with a volume or not. */
    private final Set<String> stores = new HashSet<>();

    /**
     * Why a preset does not judge a pod that it knows, by the pod's key. It is used only if the pod
     * falls to the general rules.
     */
    private final Map<String, String> unfit = new HashMap<>();

    /**
     * @param elsewhere gives the databases of a namespace that the view leaves out
     */
    Discovery(
            ClusterView view,
            PresetResources resources,
            PresetMode judging,
            Function<String, Optional<OfferedDatabases>> elsewhere) {
        this.given = view.withoutFacts();
        this.elsewhere = elsewhere;
        this.resources = resources;
        this.judging = judging;
        this.written = given.indexed();
        this.judged = new JudgedView(EmptyStatefulSets.filled(written));
    }

    /**
     * Runs the discovery. It decides which pods keep data, gives them policies, and adds what
     * reports and presets say about health and needed databases. Last, it marks the roles with too
     * weak evidence as uncertain, and removes the stand-ins for missing pods.
     */
    Databases with(List<Preset> presets) {
        // Presets recognise a database by its pods, so stopped databases get stand-ins.
        StoppedPods.of(judged.view(), presets, resources)
                .forEach(pod -> judged.apply(new Change.PodPut(pod)));
        List<PodState> pods = judged.view().allPods();
        pods.removeIf(pod -> !PolicyMembers.counts(pod));
        pods.sort(Comparator.comparing(PodState::namespace).thenComparing(PodState::name));
        DataAnnotations annotations = new DataAnnotations(judged.view(), resources, pods);
        List<RecognisedDatabase> databases = findData(pods, annotations, presets);
        addPolicies(pods, annotations, databases);

        // The stand-ins for missing pods must not be in the view that answers questions.
        List<Change> removalOfStandIns =
                Stream.concat(pods.stream(), judged.standIns().stream())
                        .filter(pod -> !hasLived(pod))
                        .map(this::restored)
                        .toList();
        // This must come before requireEvidence, whose doubts would hide which roles are reported.
        ReportedRoles reported = new ReportedRoles(judged.with(removalOfStandIns));
        // Fresh reports replace what the generated policies assume.
        known.replaceAll(reported::told);
        addFacts(databases);
        Set<String> askablePolicies =
                databases.stream()
                        .filter(database -> database.preset().report().isPresent())
                        .flatMap(database -> database.policies(judged.view()).stream())
                        .collect(Collectors.toSet());
        // The evidence is read from a first result. The second has the doubts that follow from it.
        requireEvidence(databases(databases, askablePolicies, reported));
        removalOfStandIns.forEach(judged::apply);
        return databases(databases, askablePolicies, reported);
    }

    /**
     * Recognises the databases, and records which pods keep data. An annotation decides first, then
     * a report, then a preset.
     */
    private List<RecognisedDatabase> findData(
            List<PodState> pods, DataAnnotations annotations, List<Preset> presets) {
        pods.forEach(
                pod -> annotations.keepsData(pod).ifPresent(it -> keepsData.put(pod.key(), it)));
        pods.stream()
                .filter(pod -> ReportedRoles.isInGroup(judged.view(), pod))
                .forEach(pod -> keepsData.putIfAbsent(pod.key(), true));
        List<PodState> possible =
                pods.stream().filter(pod -> keepsData.getOrDefault(pod.key(), true)).toList();
        List<RecognisedDatabase> databases =
                Recognition.of(judged.view(), possible, presets, resources);
        databases.forEach(this::noteData);
        return databases;
    }

    /** Lets the presets make their policies. The general rules take the pods that are left. */
    private void addPolicies(
            List<PodState> pods, DataAnnotations annotations, List<RecognisedDatabase> databases) {
        List<PodState> withoutWrittenPolicy =
                pods.stream().filter(this::keepsData).filter(this::hasNoPolicy).toList();
        databases.forEach(this::addFormerClaims);
        databases.forEach(database -> byPreset(database, annotations));
        List<PodState> leftByPresets =
                withoutWrittenPolicy.stream().filter(this::hasNoPolicy).toList();
        for (Workload workload :
                MemberDeployments.joined(Workload.of(leftByPresets), annotations)) {
            List<Workload> parts = workload.split(judged.view(), annotations);
            parts.forEach(part -> byGeneralRules(part, annotations, parts.size() > 1));
        }
        foreignStorage.forEach(this::noteForeignStorage);
    }

    /**
     * Adds the facts of each namespace that has a policy, a recognised database or a virtual
     * machine.
     */
    private void addFacts(List<RecognisedDatabase> databases) {
        ClusterView view = judged.view();
        Map<String, List<RecognisedDatabase>> byNamespace = new HashMap<>();
        view.forEachPolicy(
                policy -> byNamespace.putIfAbsent(policy.policy().namespace(), new ArrayList<>()));
        databases.forEach(database ->
                byNamespace
                        .computeIfAbsent(database.namespace(), _ -> new ArrayList<>())
                        .add(database));
        view.forEachPod(pod -> {
            if (pod.isOwnedBy(LiveMigration.MACHINE.kind())) {
                byNamespace.putIfAbsent(pod.namespace(), new ArrayList<>());
            }
        });
        PresetFacts.Others others = new PresetFacts.Others(this::offer, storageByVolume);
        byNamespace.forEach((namespace, its) ->
                judged.apply(
                        new Change.FactsPut(
                                namespace,
                                PresetFacts.of(
                                        view,
                                        namespace,
                                        its,
                                        resources,
                                        others,
                                        judging.consent()))));
    }

    /**
     * Returns the databases of a namespace that other databases may need. Call it once they have
     * their policies.
     */
    OfferedDatabases offer(String namespace) {
        return offers.computeIfAbsent(
                namespace,
                _ ->
                        elsewhere
                                .apply(namespace)
                                .orElseGet(() ->
                                        OfferedDatabases.of(
                                                judged.view(),
                                                namespace,
                                                unjudged.getOrDefault(namespace, List.of()),
                                                storageByVolume.stream()
                                                        .filter(keeper ->
                                                                keeper.policy()
                                                                        .startsWith(
                                                                                namespace + "/"))
                                                        .toList())));
    }

    /**
     * Records a storage system in the cluster, such as Ceph, if some of its roles hold other pods'
     * volumes.
     */
    private void addStorageSystem(
            RecognisedDatabase storage,
            String policy,
            Set<String> roles,
            List<InClusterStorage.Role> keeping) {
        if (!keeping.isEmpty()) {
            storageByVolume.add(
                    new InClusterStorage(storage.preset().database(), policy, roles, keeping));
        }
    }

    private Databases databases(
            List<RecognisedDatabase> recognised,
            Set<String> askablePolicies,
            ReportedRoles reported) {
        // A workload stays unknown unless fresh reports cover each of its policies.
        List<String> names =
                unknown.entrySet().stream()
                        .filter(each ->
                                each.getValue().isEmpty()
                                        || !each.getValue().stream()
                                                .allMatch(policy ->
                                                        reported.isReported(
                                                                policy, GeneralRules.ROLE)))
                        .map(Map.Entry::getKey)
                        .toList();
        return new Databases(
                judged.view(),
                written,
                known,
                names,
                judging.generates() ? List.of() : names,
                recognised,
                reported,
                askablePolicies,
                growth,
                new OperatorRules(judged.view(), resources, recognised));
    }

    /**
     * Whether the cluster really has this pod, and it has not finished. Otherwise it is a stand-in.
     */
    private boolean hasLived(PodState pod) {
        return original(pod).filter(its -> !its.finished()).isPresent();
    }

    private Change restored(PodState pod) {
        return original(pod)
                .<Change>map(Change.PodPut::new)
                .orElse(new Change.PodGone(pod.namespace(), pod.name()));
    }

    private Optional<PodState> original(PodState pod) {
        return Optional.ofNullable(given.pod(pod.namespace(), pod.name()));
    }

    /**
     * Records which pods of a recognised database keep data, where no annotation or report has
     * decided.
     */
    private void noteData(RecognisedDatabase database) {
        // Beside members with disks, a pod without one is a router or an exporter.
        boolean inMemory = database.pods().stream().noneMatch(Workload::hasDisk);
        Optional<Boolean> presetKeepsData = database.preset().keepsData();
        DatabaseSettings settings = new DatabaseSettings(judged.view(), resources, database);
        growth.add(database, settings);
        database.bystanders().forEach(pod -> keepsData.putIfAbsent(pod.key(), false));
        for (PodState pod : database.pods()) {
            boolean keeps = presetKeepsData.orElse(inMemory || Workload.hasDisk(pod));
            keepsData.putIfAbsent(pod.key(), keeps && !settings.isUnneeded(pod));
            if (presetKeepsData.orElse(false)) {
                stores.add(pod.key());
            }
        }
    }

    private boolean keepsData(PodState pod) {
        return Objects.requireNonNullElseGet(
                keepsData.get(pod.key()), () -> Workload.mayKeepData(judged.view(), pod));
    }

    private boolean hasNoPolicy(PodState pod) {
        return judged.policiesOf(pod).isEmpty();
    }

    /**
     * Updates a stored generated policy's list of the claims that removed members left. The list
     * may be stale: the leader may be away, or may have no permission to read the operator's
     * resource.
     */
    private void addFormerClaims(RecognisedDatabase database) {
        for (PolicyMembers members : judged.policiesOf(database.pods().getFirst())) {
            DataPlacementPolicy policy = members.policy();
            if (policy.kept().isPresent()) {
                PoolClaims.left(judged.view(), resources, database, policy.spec().selector())
                        .filter(left -> !left.equals(policy.formerClaims()))
                        .ifPresent(left ->
                                judged.apply(new Change.PolicyPut(policy.withFormerClaims(left))));
            }
        }
    }

    /**
     * Makes a preset's policy for a database whose pods have no policy and no annotation. For any
     * other database it only records which roles have one copy, and which hold volumes.
     */
    private void byPreset(RecognisedDatabase database, DataAnnotations annotations) {
        Preset preset = database.preset();
        if (preset.roles().isEmpty()) {
            return;
        }
        // Whoever wrote a policy or an annotation for some of them has decided about the rest.
        boolean needsPolicy =
                judging.generates()
                        && database.pods().stream()
                                .allMatch(pod -> hasNoPolicy(pod) && !annotations.has(pod));
        // Noted in advance, for any pod that ends up with the general rules.
        unfit(
                database,
                needsPolicy
                        ? "has no role for it"
                        : "is not used for pods that have a policy or the annotation holdfast.dev/data");
        try {
            if (!needsPolicy) {
                noteWithoutPolicy(database);
                return;
            }
            PresetPolicy made = new PresetPolicy(judged, resources, database);
            made.known()
                    .ifPresent(policy ->
                            addStorageSystem(
                                    database,
                                    enter(policy, made.formerClaims(), made.rules()),
                                    policy.roles().keySet(),
                                    made.storageByVolume()));
        } catch (InvalidPresetException e) {
            // One database with odd settings must not cost the answer for all others.
            unfit(database, e.getMessage());
        }
    }

    /** Records what a preset knows about a database that other rules judge. */
    private void noteWithoutPolicy(RecognisedDatabase database) {
        if (hasRoleOfOne(database)) {
            // A separate JudgedView, because PresetPolicy adds labels and stand-ins to it.
            growth.addUnreplicated(
                    new PresetPolicy(new JudgedView(judged.view()), resources, database));
        }
        // Only a storage system has roles with serves, which keep other pods' volumes.
        if (database.preset().roles().stream().anyMatch(role -> role.serves().isPresent())) {
            foreignStorage.put(
                    database, new PresetPolicy(judged, resources, database).storageByVolume());
        }
    }

    private boolean hasRoleOfOne(RecognisedDatabase database) {
        return judged.policiesOf(database.pods().getFirst()).stream()
                .flatMap(policy -> policy.roles().stream())
                .anyMatch(role -> role.role().replication().factor() == 1);
    }

    /**
     * Records a storage system that other policies than its preset's judge. Its volumes need all
     * these policies. While one of its daemons has none, the volumes stay unknown.
     */
    private void noteForeignStorage(RecognisedDatabase storage, List<InClusterStorage.Role> its) {
        if (storage.pods().stream().filter(this::keepsData).allMatch(this::hasRole)) {
            storage.policies(judged.view())
                    .forEach(key -> addStorageSystem(storage, key, Set.of(), its));
        }
    }

    private boolean hasRole(PodState pod) {
        PodState now = Objects.requireNonNull(judged.view().pod(pod.namespace(), pod.name()));
        return judged.policiesOf(pod).stream().anyMatch(policy -> !policy.rolesOf(now).isEmpty());
    }

    private void unfit(RecognisedDatabase database, @Nullable String cause) {
        String text =
                "it is part of %s, and the preset %s"
                        .formatted(database.preset().database(), cause);
        database.pods().forEach(pod -> unfit.put(pod.key(), text));
    }

    /** Adds a database's new policy to the view, and returns the policy's key. */
    private String enter(Known database, List<String> formerClaims, GeneratedRules rules) {
        DataPlacementPolicy policy =
                PolicyTree.decoded(database.document()).withFormerClaims(formerClaims).with(rules);
        judged.apply(new Change.PolicyPut(policy));
        known.put(policy.key(), database);
        return policy.key();
    }

    /**
     * Gives a workload a policy by the general rules, if policies are generated. The workload is
     * recorded as unknown unless its annotation decided the policy.
     */
    private void byGeneralRules(Workload workload, DataAnnotations annotations, boolean hasKin) {
        List<String> policy = new ArrayList<>();
        if (judging.generates()) {
            Optional<String> why =
                    workload.pods().stream()
                            .flatMap(pod -> Stream.ofNullable(unfit.get(pod.key())))
                            .findFirst();
            boolean store = workload.pods().stream().map(PodState::key).allMatch(stores::contains);
            Known made = new GeneralRules(judged, workload).known(annotations, why, store, hasKin);
            policy.add(enter(made, List.of(), GeneratedRules.NONE));
            if (made.origin() == Databases.Origin.ANNOTATION) {
                return;
            }
        } else {
            unjudged.computeIfAbsent(workload.namespace(), _ -> new ArrayList<>()).add(workload);
        }
        workload.pods()
                .forEach(pod ->
                        unknown.computeIfAbsent(Workload.ownerKey(pod), _ -> new HashSet<>())
                                .addAll(policy));
    }

    /**
     * Turns the yes of each role into unknown if its evidence is weaker than required. That also
     * hits a person's policy, where its database needs one with weaker evidence.
     */
    private void requireEvidence(Databases all) {
        if (judging.required() == Evidence.NONE) {
            return;
        }

        all.view()
                .forEachPolicy(policy -> {
                    String key = policy.policy().key();
                    for (RoleMembers members : policy.roles()) {
                        String role = members.role().name();
                        Evidence evidence = all.evidence(key, role);
                        if (evidence.compareTo(judging.required()) < 0) {
                            // BestCase turns only a yes into unknown, and Guess also a no. An
                            // uncertain role is judged by its policy's replica groups again, even
                            // if a report has replaced them, and a no from those must not count.
                            Uncertainty.As as =
                                    all.reported().isReported(key, role)
                                            ? Uncertainty.As.Guess
                                            : Uncertainty.As.BestCase;
                            judged.doubt(
                                    key,
                                    its -> its.name().equals(role),
                                    new Uncertainty(as, whyNotEnough()));
                        }
                    }
                });
    }

    private String whyNotEnough() {
        String weaker =
                switch (judging.required()) {
                    case NONE, ASSUMED -> "a yes would rest on the general rules alone";
                    case DECLARED -> "a yes would rest on an assumption";
                    case REPORTED -> "a yes would not rest on fresh reports alone";
                };
        return weaker + ", and " + judging.required() + " evidence is required";
    }
}
