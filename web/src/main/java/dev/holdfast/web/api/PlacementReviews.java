package dev.holdfast.web.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.holdfast.dryrun.OutputFormat;
import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.plan.AnswerFields;
import dev.holdfast.dryrun.plan.Manifests;
import dev.holdfast.dryrun.plan.PlacementReview;
import dev.holdfast.dryrun.plan.PlacementReview.Conclusion;
import dev.holdfast.dryrun.plan.PlacementReview.Spec;
import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.policy.document.Problem;
import dev.holdfast.presets.discovery.Evidence;
import dev.holdfast.serving.Reply;
import dev.holdfast.view.Change;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StatefulSetState;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Answers {@link PlacementReview}s as JSON, without side effects. Equal questions about equal
 * clusters get equal bytes. Safe for concurrent use.
 */
public final class PlacementReviews {
    private final ReviewReader reader;

    public PlacementReviews(ReviewReader reader) {
        this.reader = reader;
    }

    /**
     * An answer, or a {@code Status} of Kubernetes that says what is wrong with the question: 400
     * when the body is no review, 422 when it cannot be answered.
     *
     * @param body a PlacementReview as JSON or YAML
     * @param live the running cluster; asked only when the question brings no state, with the
     *     namespace of its subject
     * @param required a yes with weaker evidence than this is unknown
     */
    public Reply answer(
            byte[] body,
            AnswerFields fields,
            Evidence required,
            Function<Optional<String>, Situation> live) {
        List<Problem> problems = new ArrayList<>();
        @Nullable PlacementReview review = read(body, problems);
        if (review == null) {
            return FailureStatus.BAD_REQUEST.reply(problems);
        }
        Spec spec = review.spec();
        Optional<String> namespace = spec.subject().map(PlacementReview.Subject::namespace);
        Situation situation =
                spec.state()
                        .map(state -> inline(state, problems))
                        .orElseGet(() -> live.apply(namespace));
        Manifests applied =
                spec.apply()
                        .map(objects ->
                                reader.applied(
                                        objects, namespace.orElse("default"), situation, problems))
                        .orElse(Manifests.of(List.of()));
        if (!problems.isEmpty()) {
            return FailureStatus.INVALID.reply(problems);
        }
        if (spec.state().isEmpty()) {
            // The answer tells where the pods are from which others keep apart.
            for (String named : namespaces(applied)) {
                var _ = live.apply(Optional.of(named));
            }
        }
        return switch (new Questions(situation.requiring(required), System::nanoTime)
                .plan(applied, spec)) {
            case Conclusion.Answered answered ->
                    Reply.json(
                            OutputFormat.json
                                    .write(fields.write(answered.status()))
                                    .getBytes(UTF_8),
                            "ok");
            case Conclusion.Refused refused -> FailureStatus.INVALID.reply(refused.problems());
        };
    }

    /** The namespaces of operators' resources, then those that required podAntiAffinity names. */
    private static Set<String> namespaces(Manifests applied) {
        Set<String> named = new LinkedHashSet<>();
        applied.rollouts().forEach(rollout -> named.add(rollout.namespace()));
        List<Change> changes = new ArrayList<>(applied.changes());
        applied.rollouts().forEach(rollout -> changes.addAll(rollout.changes()));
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

    private @Nullable PlacementReview read(byte[] body, List<Problem> problems) {
        List<Map<String, Object>> objects = reader.documents(body, problems);
        if (!problems.isEmpty()) {
            return null;
        }
        if (objects.size() != 1) {
            problems.add(new Problem("", "the body must be one PlacementReview"));
            return null;
        }
        return PlacementReview.DOCUMENT.read(objects.getFirst(), problems);
    }

    private Situation inline(Map<String, Object> state, List<Problem> problems) {
        Situation situation = reader.state(state, problems);
        if (situation.view().nodeCount() == 0) {
            problems.add(new Problem("spec.state", "has no nodes, so nothing can be judged"));
        }
        return situation;
    }
}
