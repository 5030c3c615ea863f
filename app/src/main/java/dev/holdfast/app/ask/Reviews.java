package dev.holdfast.app.ask;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.holdfast.app.page.Failure;
import dev.holdfast.app.page.ReviewEndpoint;
import dev.holdfast.cluster.Applied;
import dev.holdfast.cluster.Dump;
import dev.holdfast.cluster.Finding;
import dev.holdfast.cluster.document.Documents;
import dev.holdfast.cluster.document.ObjectSink;
import dev.holdfast.cluster.document.UnreadableDocumentException;
import dev.holdfast.cluster.storage.StorageProfile;
import dev.holdfast.dryrun.Format;
import dev.holdfast.dryrun.Printout;
import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.plan.PlacementReview;
import dev.holdfast.dryrun.plan.PlacementReview.Conclusion;
import dev.holdfast.dryrun.plan.PlacementReview.Spec;
import dev.holdfast.dryrun.preset.Preset;
import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.policy.document.Problem;
import dev.holdfast.serving.Reply;
import dev.holdfast.view.Change;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StatefulSetState;
import java.io.ByteArrayInputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Answers {@link PlacementReview}s as JSON, without side effects. Equal questions about equal
 * clusters get equal bytes. Safe for concurrent use.
 */
public final class Reviews implements ReviewEndpoint.Reviewer {
    private final List<StorageProfile> profiles;
    private final List<Preset> presets;

    /**
     * @param profiles read the storage systems of a state that a question brings along
     * @param presets judge databases without a policy in such a state
     */
    public Reviews(List<StorageProfile> profiles, List<Preset> presets) {
        this.profiles = List.copyOf(profiles);
        this.presets = List.copyOf(presets);
    }

    /**
     * An answer, or a {@code Status} of Kubernetes that says what is wrong with the question: 400
     * when the body is no review, 422 when it cannot be answered.
     *
     * @param body a PlacementReview as JSON or YAML
     * @param live the running cluster; asked only when the question brings no state, with the
     *     namespace of its subject
     */
    @Override
    public Reply answer(byte[] body, Function<Optional<String>, Situation> live) {
        List<Problem> problems = new ArrayList<>();
        @Nullable PlacementReview review = read(body, problems);
        if (review == null) {
            return Failure.BAD_REQUEST.reply(problems);
        }
        Spec spec = review.spec();
        Optional<String> namespace = spec.subject().map(PlacementReview.Subject::namespace);
        Situation situation =
                spec.state()
                        .map(state -> inline(state, problems))
                        .orElseGet(() -> live.apply(namespace));
        Applied applied = new Applied(namespace.orElse("default"));
        spec.apply().ifPresent(objects -> feed(objects, "spec.apply", applied));
        applied.errors().forEach(error -> problems.add(problem(error)));
        if (!problems.isEmpty()) {
            return Failure.INVALID.reply(problems);
        }
        if (spec.state().isEmpty()) {
            // The answer tells where the pods are from which others keep apart.
            for (String named : namespaces(applied.changes())) {
                var _ = live.apply(Optional.of(named));
            }
        }
        return switch (new Questions(situation, System::nanoTime).plan(applied.changes(), spec)) {
            case Conclusion.Answered answered ->
                    Reply.json(
                            Printout.of(answered.status()).in(Format.json, false).getBytes(UTF_8),
                            "ok");
            case Conclusion.Refused refused -> Failure.INVALID.reply(refused.problems());
        };
    }

    /** The other namespaces that required podAntiAffinity names. */
    private static Set<String> namespaces(List<Change> changes) {
        Set<String> named = new TreeSet<>();
        for (Change change : changes) {
            Optional<PodState> pod =
                    switch (change) {
                        case Change.StatefulSetPut(StatefulSetState statefulSet) ->
                                Optional.of(statefulSet.template());
                        case Change.PodPut(PodState put) -> Optional.of(put);
                        default -> Optional.empty();
                    };
            pod.ifPresent(
                    each -> each.needs().apart().forEach(term -> named.addAll(term.namespaces())));
        }
        return named;
    }

    private static @Nullable PlacementReview read(byte[] body, List<Problem> problems) {
        List<Map<String, Object>> objects = new ArrayList<>();
        try {
            Documents.read(
                    new ByteArrayInputStream(body),
                    "the body",
                    body.length,
                    (object, _, _) -> objects.add(object));
        } catch (UnreadableDocumentException e) {
            problems.add(new Problem("", String.valueOf(e.getMessage())));
            return null;
        }
        if (objects.size() != 1) {
            problems.add(new Problem("", "the body must be one PlacementReview"));
            return null;
        }
        return PlacementReview.DOCUMENT.read(objects.getFirst(), problems);
    }

    private Situation inline(Map<String, Object> state, List<Problem> problems) {
        Dump.Result read =
                Dump.of(
                        sink -> feed(state, "spec.state", sink),
                        profiles,
                        OperatorResources.types(presets));
        read.errors().forEach(error -> problems.add(problem(error)));
        if (read.view().nodeCount() == 0) {
            problems.add(new Problem("spec.state", "has no nodes, so nothing can be judged"));
        }
        return new Situation(
                read.view(),
                presets,
                new OperatorResources(read.others(), Set.of()),
                read.newest().orElse(Instant.EPOCH),
                Situation.hasEveryPod(read.view()),
                List.of());
    }

    private static Problem problem(Finding error) {
        String object = error.object().isEmpty() ? "" : error.object() + ": ";
        String path = error.path().isEmpty() ? "" : error.path() + " ";
        return new Problem(error.file(), object + path + error.message());
    }

    /** Hands out an object, or the items of a List. */
    private static void feed(Map<String, Object> given, String path, ObjectSink sink) {
        if (!(given.get("items") instanceof List<?> items)) {
            sink.accept(given, path, 0);
            return;
        }
        for (int i = 0; i < items.size(); i++) {
            Map<String, Object> object = new LinkedHashMap<>();
            if (items.get(i) instanceof Map<?, ?> item) {
                item.forEach((key, value) -> object.put(String.valueOf(key), value));
            }
            sink.accept(object, path + ".items[" + i + "]", 0);
        }
    }
}
