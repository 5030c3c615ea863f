package dev.holdfast.web.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.holdfast.dryrun.OutputFormat;
import dev.holdfast.dryrun.plan.Manifests;
import dev.holdfast.dryrun.plan.PlacementReview;
import dev.holdfast.dryrun.plan.PlacementReview.Conclusion;
import dev.holdfast.dryrun.plan.PlacementReview.Spec;
import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.policy.document.Problem;
import dev.holdfast.presets.discovery.Evidence;
import dev.holdfast.serving.OldGeneration;
import dev.holdfast.serving.Reply;
import dev.holdfast.view.Change;
import dev.holdfast.view.ListedFact;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StatefulSetState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Answers {@link PlacementReview}s as JSON, without side effects. Equal questions about equal
 * clusters get equal bytes. Safe for concurrent use.
 */
public final class PlacementReviews {
    private static final int LONGEST_WARNING = 300;

    private final ReviewReader reader;
    private final BooleanSupplier memoryIsLow;

    /** Whoever asks a question. */
    @FunctionalInterface
    public interface Caller {
        /**
         * Throws unless the caller may see a namespace. An empty namespace stands for the whole
         * cluster.
         */
        void authorize(Optional<String> namespace);

        /** Whether the caller no longer waits for the answer. */
        default boolean isGone() {
            return false;
        }
    }

    /** The cluster that a question without a state is about. */
    @FunctionalInterface
    public interface RunningCluster {
        Situation read();

        /** Returns the cluster with its PodDisruptionBudgets, which only a drain needs. */
        default Situation withBudgets() {
            return read();
        }

        /**
         * Returns what admission reads in some namespaces, and the stored objects of some kinds,
         * where {@link #read} leaves them out.
         */
        default List<ListedFact> forManifest(Set<String> namespaces, Set<String> kinds) {
            return List.of();
        }
    }

    public PlacementReviews(ReviewReader reader) {
        this(reader, OldGeneration::isNearlyFull);
    }

    /**
     * @param memoryIsLow a dry run ends with 503 once this is true
     */
    public PlacementReviews(ReviewReader reader, BooleanSupplier memoryIsLow) {
        this.reader = reader;
        this.memoryIsLow = memoryIsLow;
    }

    /**
     * An answer, or a {@code Status} of Kubernetes that says what is wrong with the question: 400
     * when the body is no review, 422 when it cannot be answered.
     *
     * @param body a PlacementReview or a manifest, as JSON or YAML
     * @param namespace of the objects that name none; empty for the one that the others name
     * @param caller is asked before the running cluster is read, and for each namespace that the
     *     answer tells about
     * @param live gives the running cluster. It is read only when the question brings no state
     * @param required a yes with weaker evidence than this is unknown
     */
    public Reply answer(
            byte[] body, String namespace, Evidence required, Caller caller, RunningCluster live) {
        try {
            Reviewed reviewed = review(body, namespace, required, caller, live);
            return Reply.json(
                            OutputFormat.json.write(reviewed.status().document()).getBytes(UTF_8),
                            "ok")
                    .with(header(reviewed.warnings));
        } catch (RefusedReview e) {
            return e.reply();
        }
    }

    /** Kubernetes sends warnings in this header, too. It takes only short texts in ASCII. */
    private static Map<String, String> header(List<String> warnings) {
        return warnings.isEmpty()
                ? Map.of()
                : Map.of(
                        "Warning",
                        warnings.stream()
                                .map(text ->
                                        text.substring(0, Math.min(text.length(), LONGEST_WARNING)))
                                .map(text ->
                                        "299 - \"" + text.replaceAll("[^ -~]|[\"\\\\]", "?") + "\"")
                                .collect(Collectors.joining(", ")));
    }

    /**
     * A question, its answer, and the cluster before the change.
     *
     * @param warnings about the text of the question, each with its line
     */
    public record Reviewed(
            Spec spec, Conclusion.Answered answer, Situation situation, List<String> warnings) {
        public PlacementReview.Status status() {
            return answer.status();
        }
    }

    /**
     * What the page asks.
     *
     * @param namespace of the objects that name none; empty for the one that the others name
     * @param trouble the fields {@code drain} or {@code lose}. With them, the manifest may be blank
     */
    public record Form(String manifest, String namespace, Map<String, List<String>> trouble) {}

    Reviewed review(Form form, Caller caller, RunningCluster live) {
        List<Problem> problems = new ArrayList<>();
        List<String> warnings = new ArrayList<>();
        List<Map<String, Object>> documents =
                reader.documents(form.manifest.getBytes(UTF_8), "", problems, warnings);
        boolean pastedReview =
                documents.size() == 1
                        && PlacementReview.KIND.equals(documents.getFirst().get("kind"));
        if (problems.isEmpty() && !form.manifest.isBlank() && documents.isEmpty()) {
            problems.add(new Problem("", "it has no Kubernetes object"));
        } else if (pastedReview && !form.trouble.isEmpty()) {
            problems.add(
                    new Problem(
                            "",
                            "a PlacementReview names its own nodes, so leave the node or zone empty"));
        } else if (!pastedReview && !documents.stream().allMatch(PlacementReviews::isOfManifest)) {
            problems.add(new Problem("", "each object needs apiVersion, kind and metadata"));
        }
        return review(documents, problems, warnings, form, Evidence.NONE, caller, live);
    }

    private Reviewed review(
            byte[] body, String namespace, Evidence required, Caller caller, RunningCluster live) {
        List<Problem> problems = new ArrayList<>();
        if (!namespace.matches("([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?)?")) {
            problems.add(new Problem("namespace", "is no valid name of a namespace"));
        }
        List<String> warnings = new ArrayList<>();
        return review(
                posted(body, problems, warnings),
                problems,
                warnings,
                new Form("", namespace, Map.of()),
                required,
                caller,
                live);
    }

    private Reviewed review(
            List<Map<String, Object>> documents,
            List<Problem> problems,
            List<String> warnings,
            Form form,
            Evidence required,
            Caller caller,
            RunningCluster live) {
        Map<String, List<String>> trouble = form.trouble;
        boolean manifest =
                !trouble.isEmpty()
                        || (!documents.isEmpty()
                                && documents.stream().allMatch(PlacementReviews::isOfManifest));
        @Nullable PlacementReview review =
                problems.isEmpty()
                        ? read(
                                manifest ? List.of(asking(documents, trouble)) : documents,
                                problems,
                                warnings)
                        : null;
        if (review == null) {
            throw new RefusedReview(FailureStatus.BAD_REQUEST, problems);
        }
        Spec spec = review.spec();
        Optional<String> namespace =
                spec.subject()
                        .map(PlacementReview.Subject::namespace)
                        .or(() ->
                                manifest
                                        ? Optional.of(
                                                form.namespace.isEmpty()
                                                        ? namespaceOf(documents)
                                                        : form.namespace)
                                        : Optional.empty());
        if (spec.state().isEmpty()) {
            caller.authorize(namespace);
        }
        MemoryWatch memory = new MemoryWatch(memoryIsLow);
        memory.check();
        Situation situation =
                spec.state()
                        .map(state -> inline(state, problems))
                        .orElseGet(spec.drain().isEmpty() ? live::read : live::withBudgets);
        Optional<String> usual =
                namespace.or(() -> Optional.of(form.namespace).filter(name -> !name.isEmpty()));
        Manifests applied = applied(spec, usual, situation, problems);
        if (!problems.isEmpty()) {
            throw new RefusedReview(FailureStatus.INVALID, problems);
        }
        if (spec.state().isEmpty()) {
            if (manifest && (applied.mayBeAboutAll() || !trouble.isEmpty())) {
                caller.authorize(Optional.empty());
            }

            // The answer tells where the pods are from which others keep apart.
            for (String named : namespaces(applied)) {
                caller.authorize(Optional.of(named));
            }
            if (spec.apply().isPresent() || spec.replicas().isPresent()) {
                Set<String> concerned = namespaces(applied);
                namespace.ifPresent(concerned::add);
                situation =
                        situation.with(
                                List.of(
                                        new Change.ListedPut(
                                                live.forManifest(concerned, applied.kinds()))));
                // These tell whether the running pods have the manifest's template.
                applied = applied(spec, usual, situation, problems);
            }
        }
        return switch (PlacementReview.answer(
                situation.requiring(required),
                applied,
                spec,
                () -> {
                    memory.check();
                    return caller.isGone();
                })) {
            case Conclusion.Answered answered -> new Reviewed(spec, answered, situation, warnings);
            case Conclusion.Refused refused ->
                    throw new RefusedReview(FailureStatus.INVALID, refused.problems());
        };
    }

    /** The namespaces of workloads and policies, and those that their pod anti-affinities name. */
    private static Set<String> namespaces(Manifests applied) {
        Set<String> named = new LinkedHashSet<>();
        applied.rollouts().forEach(rollout -> named.add(rollout.namespace()));
        applied.objects()
                .forEach(object -> object.pod().ifPresent(pod -> named.add(pod.namespace())));
        List<Change> changes = new ArrayList<>(applied.changes());
        applied.rollouts().forEach(rollout -> changes.addAll(rollout.changes()));
        applied.workloads()
                .forEach(workload -> {
                    named.add(workload.namespace());
                    Stream.concat(workload.daemon().stream(), workload.pods().stream())
                            .forEach(pod -> changes.add(new Change.PodPut(pod)));
                });
        for (Change change : changes) {
            if (change instanceof Change.PolicyPut put) {
                named.add(put.policy().namespace());
            }
            Optional<PodState> pod =
                    switch (change) {
                        case Change.StatefulSetPut(StatefulSetState statefulSet) ->
                                Optional.of(statefulSet.template());
                        case Change.PodPut(PodState put) -> Optional.of(put);
                        default -> Optional.empty();
                    };
            pod.ifPresent(each -> named.add(each.namespace()));
            pod.ifPresent(each ->
                    each.needs().antiAffinity().forEach(term -> named.addAll(term.namespaces())));
        }
        return named;
    }

    private Manifests applied(
            Spec spec, Optional<String> namespace, Situation situation, List<Problem> problems) {
        return spec.apply()
                .map(objects ->
                        reader.applied(objects, namespace.orElse("default"), situation, problems))
                .orElse(Manifests.of(List.of()));
    }

    private List<Map<String, Object>> posted(
            byte[] body, List<Problem> problems, List<String> warnings) {
        List<Map<String, Object>> documents =
                reader.documents(body, "the body", problems, warnings);
        if (body.length == 0) {
            problems.clear();
            problems.add(
                    new Problem("", "the body is empty; send a manifest or a PlacementReview"));
        }
        // Without line breaks, a comment at the top swallows the whole file.
        if ((!problems.isEmpty() || documents.isEmpty())
                && body.length > 0
                && body[0] != '{'
                && IntStream.range(0, body.length).noneMatch(i -> body[i] == '\n')) {
            problems.add(
                    new Problem(
                            "",
                            "the body has no line breaks; curl -d drops them, so send YAML with --data-binary"));
        }
        return documents;
    }

    /** A review with a typo in its kind or its group is none. */
    private static boolean isOfManifest(Map<String, Object> document) {
        return document.get("kind") instanceof String kind
                && !kind.equals(PlacementReview.KIND)
                && document.get("apiVersion") instanceof String version
                && !version.startsWith("review.")
                && document.containsKey("metadata");
    }

    private static Map<String, Object> asking(
            List<Map<String, Object>> objects, Map<String, List<String>> trouble) {
        Map<String, Object> spec = new HashMap<>(trouble);
        if (!objects.isEmpty()) {
            spec.put("apply", objects);
        }
        return Map.of(
                "apiVersion",
                PlacementReview.API_VERSION,
                "kind",
                PlacementReview.KIND,
                "spec",
                spec);
    }

    /** Objects without a namespace go to the one that the others name, if that is only one. */
    private static String namespaceOf(List<Map<String, Object>> objects) {
        List<String> named =
                objects.stream()
                        .flatMap(object ->
                                object.get("metadata") instanceof Map<?, ?> metadata
                                                && metadata.get("namespace") instanceof String name
                                                && !name.isEmpty()
                                        ? Stream.of(name)
                                        : Stream.empty())
                        .distinct()
                        .toList();
        return named.size() == 1 ? named.getFirst() : "default";
    }

    private @Nullable PlacementReview read(
            List<Map<String, Object>> documents, List<Problem> problems, List<String> warnings) {
        if (documents.size() != 1) {
            problems.add(
                    new Problem(
                            "",
                            "the body must be one PlacementReview, or Kubernetes objects that each have apiVersion, kind and metadata"));
            return null;
        }
        Map<String, Object> review = new LinkedHashMap<>(documents.getFirst());
        if (review.get("spec") instanceof Map<?, ?> given) {
            Map<Object, Object> spec = new LinkedHashMap<>(given);
            spec.computeIfPresent(
                    "apply",
                    (_, apply) ->
                            apply instanceof String text
                                    ? reader.documents(
                                            text.getBytes(UTF_8), "the body", problems, warnings)
                                    : apply);
            spec.computeIfPresent(
                    "apply",
                    (_, apply) ->
                            apply instanceof List<?> items
                                    ? Map.of("kind", "List", "items", items)
                                    : apply);
            review.put("spec", spec);
        }
        return problems.isEmpty() ? PlacementReview.DOCUMENT.read(review, problems) : null;
    }

    private Situation inline(Map<String, Object> state, List<Problem> problems) {
        Situation situation = reader.state(state, problems);
        if (situation.view().nodeCount() == 0) {
            problems.add(new Problem("spec.state", "has no nodes, so nothing can be checked"));
        }
        return situation;
    }
}
