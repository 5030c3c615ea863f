package dev.holdfast.cluster;

import dev.holdfast.cluster.bundle.BundleGap;
import dev.holdfast.cluster.bundle.BundleInventory;
import dev.holdfast.cluster.document.Field;
import dev.holdfast.cluster.document.MalformedObjectException;
import dev.holdfast.cluster.document.ObjectSink;
import dev.holdfast.cluster.document.TracedTree;
import dev.holdfast.cluster.object.BudgetReader;
import dev.holdfast.cluster.object.ListedFactReader;
import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.cluster.object.ObjectReader;
import dev.holdfast.cluster.object.ObservedObject;
import dev.holdfast.cluster.storage.StorageProfile;
import dev.holdfast.cluster.storage.StorageReader;
import dev.holdfast.cluster.vendor.BackingImage;
import dev.holdfast.eviction.volume.WipedCopies;
import dev.holdfast.eviction.volume.WipedNode;
import dev.holdfast.kube.UnreadFields;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.document.Problem;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.ListedFact;
import dev.holdfast.view.PodState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Turns the objects of a dump, a cluster saved in files, into a {@link Dump}. An object may appear
 * twice, and a file may turn out to be broken after its first objects were read. So {@link #accept}
 * only parses and collects, and {@link #result} builds the view (the snapshot of the cluster) once
 * all files are read.
 */
final class DumpCollector implements ObjectSink {
    /** How many of the files without Kubernetes objects a warning names. */
    private static final int NAMED = 5;

    private final List<StorageProfile> profiles;
    private final Set<String> others;
    private final ObjectReader reader;

    /** The objects so far. Some are dropped later, if their file cannot be read to its end. */
    private final List<ObjectVersions.Seen> seen = new ArrayList<>();

    private final List<DumpFinding> errors = new ArrayList<>();
    private final List<DumpFinding> warnings = new ArrayList<>();
    private final Map<String, Integer> skipped = new TreeMap<>();

    /** The files that have no Kubernetes objects. */
    private final List<String> foreign = new ArrayList<>();

    private final NewestTime newest = new NewestTime();
    private final StorageAnswers answers;
    private final StorageGaps storageGaps;
    private final Optional<ReadFields> copies;
    private final List<DumpInfo> infos = new ArrayList<>();

    /** For each skipped kind, the kind that it may be a misspelling of. */
    private final Map<String, Optional<String>> meant = new HashMap<>();

    private final Set<BundleGap> misspelt = new LinkedHashSet<>();

    private final IdentityHashMap<ObjectVersions.Seen, ListedFact> listed = new IdentityHashMap<>();
    private final PodLists lists = new PodLists();
    private final WholeObjects whole = new WholeObjects();

    DumpCollector(Dump.Options options) {
        this.profiles = options.profiles();
        this.storageGaps = new StorageGaps(profiles);
        this.copies = options.copies() ? Optional.of(new ReadFields(profiles)) : Optional.empty();
        this.others = Set.copyOf(options.others());
        this.answers = new StorageAnswers(options, errors::add, warnings::add);
        this.reader =
                new ObjectReader(new StorageReader(profiles), others.contains(Dump.CONFIG_MAP));
    }

    @Override
    public void accept(Map<String, Object> object, String file, int line) {
        ObjectId id = ObjectReader.id(object);
        if (id.kind().isEmpty()) {
            errors.add(
                    new DumpFinding(
                            file, line, "", "kind", "is needed; this is no Kubernetes object"));
            return;
        }
        if (StorageAnswers.holds(id)) {
            answers.add(object, file, line);
            return;
        }
        newest.see(object);
        storageGaps.see(id, object);
        // The lists of a running cluster have no Deployments. There a plan asks for what it
        // compares.
        if (others.contains("Deployment.apps")) {
            whole.see(id, object, file);
        }
        // These objects are kept whole, for Dump.others.
        if (others.contains(id.type()) || BudgetReader.reads(id)) {
            String namespace = id.namespace().isEmpty() ? "default" : id.namespace();
            seen.add(
                    new ObjectVersions.Seen(
                            new ObjectId(id.group(), id.kind(), namespace, id.name()),
                            new ObservedObject.OfOther(object),
                            ObjectVersions.of(object),
                            file,
                            line,
                            Map.of()));
            return;
        }
        try {
            if (DumpInfo.holds(id)) {
                infos.add(DumpInfo.read(Field.root(object)));
                return;
            }
            // The traced tree notes which fields the readers use, so that the copy has only those.
            TracedTree traced = new TracedTree(object);
            Map<?, ?> tree = copies.isPresent() ? traced.object() : object;
            // An object may give a fact for the rules, a ListedFact that only commands use, or
            // both.
            Optional<ObservedObject> usual = reader.read(tree);
            Optional<ListedFact> more = ListedFactReader.read(id, tree);
            Optional<ObservedObject> fact = usual.or(() -> more.map(ObservedObject.OfListed::new));
            if (fact.isPresent()) {
                if (fact.get() instanceof ObservedObject.OfPod(PodState pod)) {
                    lists.see(pod);
                }
                Map<String, Object> copy =
                        copies.map(it -> it.of(traced, fact.get(), more.isPresent()))
                                .orElse(Map.of());
                seen.add(
                        new ObjectVersions.Seen(
                                id, fact.get(), ObjectVersions.of(object), file, line, copy));
                more.ifPresent(it -> listed.put(seen.getLast(), it));
            } else {
                skip(id, file, line);
            }
        } catch (MalformedObjectException e) {
            for (Problem problem : e.problems()) {
                errors.add(
                        new DumpFinding(file, line, id, problem.path(), problem.message())
                                .in(object));
            }
        }
    }

    /** Counts an object that no rule reads, and warns if its kind looks misspelt. */
    private void skip(ObjectId id, String file, int line) {
        skipped.merge(id.type(), 1, Integer::sum);
        meant.computeIfAbsent(id.type(), _ -> MisspeltKinds.meant(id))
                .ifPresent(type -> {
                    warnings.add(
                            new DumpFinding(
                                    file,
                                    line,
                                    id,
                                    "kind",
                                    "is not read; did you mean " + type + "?"));
                    misspelt.add(
                            new BundleGap(
                                    "",
                                    id.namespace(),
                                    "%s has a %s, which may be meant as %s"
                                            .formatted(file, id.type(), type)));
                });
    }

    @Override
    public void documentEnded() {
        lists.documentEnded();
    }

    @Override
    public UnreadFields unread() {
        // A preset may read any field of the kind that it names.
        boolean coreKind =
                others.stream()
                        .anyMatch(type -> !type.contains(".") && !type.equals(Dump.CONFIG_MAP));
        return coreKind ? UnreadFields.NOTHING : ObjectReader.UNREAD;
    }

    @Override
    public void skipped(String file) {
        foreign.add(file);
    }

    @Override
    public void suspicious(String file, int line, String message) {
        warnings.add(new DumpFinding(file, line, "", "", message));
    }

    /**
     * Drops what came from unreadable files, builds the view from the newest version of each
     * object, and works out what the dump lacks.
     */
    Dump result(BundleInventory files) {
        return result(files, false);
    }

    /** Like {@link #result(BundleInventory)}, for files that may lack whole kinds of a cluster. */
    Dump resultOfFiles(BundleInventory files) {
        return result(files, true);
    }

    private Dump result(BundleInventory files, boolean mayLackKinds) {
        errors.removeIf(error -> files.isDropped(error.file()));
        warnings.removeIf(warning -> files.isDropped(warning.file()));
        seen.removeIf(each -> files.isDropped(each.file()));
        answers.drop(files::isDropped);
        Map<ObjectId, Map<String, Object>> copied = new TreeMap<>();
        ViewAssembly assembly = new ViewAssembly(profiles, _ -> {});
        DumpGaps gaps = new DumpGaps(profiles, others);
        List<DataPlacementPolicy> policies = new ArrayList<>();
        Map<ObjectId, Map<?, ?>> wanted = new TreeMap<>();
        List<WipedNode> wiped = new ArrayList<>();
        List<BackingImage> images = new ArrayList<>();
        List<ListedFact> facts = new ArrayList<>(List.of(new ListedFact.Listing()));
        for (ObjectVersions.Seen each :
                new ObjectVersions(files::isOfBundle, errors::add, warnings::add).newest(seen)) {
            if (each.fact() instanceof ObservedObject.OfPolicy(var policy)) {
                policies.add(policy);
            } else if (each.fact() instanceof ObservedObject.OfDrains drains) {
                wiped.addAll(drains.wiped());
            } else if (each.fact() instanceof ObservedObject.OfBackingImage(var image)) {
                images.add(image);
            } else {
                assembly.put(each.id(), each.fact());
            }
            gaps.see(each.id(), each.fact());
            Optional.ofNullable(listed.get(each)).ifPresent(facts::add);
            if (!each.copy().isEmpty()) {
                copied.put(each.id(), each.copy());
            }
            if (each.fact() instanceof ObservedObject.OfReport(var report)) {
                newest.seeReport(report.observed());
            } else if (each.fact() instanceof ObservedObject.OfOther(var object)) {
                wanted.put(each.id(), object);
            }
        }
        answers.putInto(assembly);
        facts.addAll(answers.listed());
        facts.addAll(answers.snapshots());
        // Unless holdfast dump listed BackingImages, their absence does not show that there are
        // none.
        if (!images.isEmpty() || infos.stream().anyMatch(DumpInfo::backingImages)) {
            facts.add(assembly.locate(images));
        }
        if (!infos.stream().allMatch(DumpInfo::classTerms)) {
            facts.add(new ListedFact.ClassTermsUnread());
        }
        if (!infos.stream().allMatch(DumpInfo::parameterNames)) {
            facts.add(new ListedFact.ParameterNamesUnread());
        }
        // holdfast dump leaves out most fields.
        if (infos.isEmpty()) {
            facts.addAll(whole.facts(files));
        }
        copied.putAll(answers.copies());
        ClusterView view =
                assembly.view().withPolicies(policies).apply(new Change.ListedPut(facts));
        if (mayLackKinds) {
            view = view.apply(new Change.ListedPut(storageGaps.facts(view, infos.isEmpty())));
        }
        // Copies, snapshots and backing images on the disks that drains have wiped count as lost.
        view =
                view.applyAll(WipedCopies.corrections(view, wiped))
                        .apply(WipedCopies.ofDisks(view, wiped));
        if (view.nodeCount() > 0) {
            excuseBundles(files);
        }
        nameForeignFiles();
        Optional<NavigableSet<String>> only = only(files, gaps.withPods());
        // Pods of kube-system suggest that all namespaces were read. Otherwise the note of holdfast
        // dump decides; without one, the pod lists of plain files are judged.
        boolean everyPod =
                view.hasEveryPod()
                        || files.hasCollected("kube-system")
                        || (infos.isEmpty()
                                ? lists.hasOneOfAll() && files.bundle().isEmpty()
                                : infos.stream().anyMatch(DumpInfo::everyPod));
        return new Dump(
                view,
                List.copyOf(errors),
                List.copyOf(warnings),
                List.copyOf(policies),
                wanted,
                Map.copyOf(skipped),
                newest.get(/* exact= */ !infos.isEmpty()),
                files.failures().stream().map(each -> String.valueOf(each.getMessage())).toList(),
                Stream.concat(gaps.needed(files).stream(), misspelt.stream()).toList(),
                only,
                only.isEmpty() && everyPod,
                List.copyOf(infos),
                copied);
    }

    /** Returns the namespaces that the dump covers; empty if none is known to be left out. */
    private Optional<NavigableSet<String>> only(BundleInventory files, Set<String> withPods) {
        Optional<NavigableSet<String>> ofBundle = files.only(withPods);
        if (infos.stream().allMatch(info -> info.namespaces().isEmpty())) {
            return ofBundle;
        }
        NavigableSet<String> covered = new TreeSet<>(withPods);
        ofBundle.ifPresent(covered::addAll);
        infos.forEach(info -> info.namespaces().ifPresent(covered::addAll));
        return Optional.of(covered);
    }

    /**
     * Turns errors in the files of a support bundle into warnings and gaps, except for policies.
     * Another tool wrote those files, so the user cannot be asked to fix them.
     */
    private void excuseBundles(BundleInventory files) {
        Predicate<DumpFinding> excused =
                error ->
                        files.isOfBundle(error.file())
                                && !error.object().startsWith(ObjectReader.POLICY);
        for (DumpFinding error : errors.stream().filter(excused).toList()) {
            files.spoiled(error.file(), "has an object that cannot be read");
            warnings.add(error);
        }
        errors.removeIf(excused);
    }

    private void nameForeignFiles() {
        if (!foreign.isEmpty()) {
            int more = foreign.size() - NAMED;
            String files = String.join(", ", foreign.subList(0, Math.min(NAMED, foreign.size())));
            warnings.add(
                    new DumpFinding(
                            files + (more > 0 ? " and " + more + " more" : ""),
                            0,
                            "",
                            "",
                            "skipped, no Kubernetes objects there"));
        }
    }
}
