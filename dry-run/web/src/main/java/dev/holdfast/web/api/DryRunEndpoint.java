package dev.holdfast.web.api;

import dev.holdfast.dryrun.Unanswerable;
import dev.holdfast.dryrun.plan.PlacementReview;
import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.serving.Reply;
import dev.holdfast.serving.RouteTable;
import dev.holdfast.serving.RoutedRequest;
import dev.holdfast.view.ListedFact;
import dev.holdfast.web.access.PageAccess;
import dev.holdfast.web.snapshot.Snapshot;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** The dry-run API: takes a {@link PlacementReview} by POST, and stores nothing. */
public final class DryRunEndpoint implements PlacementReviews.RunningCluster {
    private static final JsonMapper JSON = new JsonMapper();
    private static final YAMLMapper YAML = new YAMLMapper();

    private final PageAccess access;
    private final Snapshot.Source source;
    private final PlacementReviews reviews;

    public DryRunEndpoint(PageAccess access, Snapshot.Source source, PlacementReviews reviews) {
        this.access = access;
        this.source = source;
        this.reviews = reviews;
    }

    /** Adds its route. */
    public void addTo(RouteTable routes) {
        routes.post(
                PlacementReview.PATH,
                "review",
                this::review,
                FailureStatus.TOO_LARGE.reply(
                        "the question is longer than dryRun.limits.bodyBytes allows; leave out"
                                + " objects that it does not need, or ask holdfast plan without"
                                + " --server"));
    }

    private Reply review(RoutedRequest request) {
        if (!PageAccess.isFromOurPage(request)) {
            return FailureStatus.FORBIDDEN.reply("pages of other sites may not ask");
        }
        try {
            // A state that the question brings along is nobody's secret, but work.
            require(request, Optional.empty());
            Reply reply =
                    reviews.answer(
                            request.body(),
                            request.parameter("namespace"),
                            StricterOptions.of(request).required(),
                            callerOf(request),
                            this);
            return ApiVersion.addTo(
                    request.header("accept").orElse("").contains("yaml") ? yaml(reply) : reply);
        } catch (Unanswerable e) {
            return FailureStatus.BAD_REQUEST.reply(String.valueOf(e.getMessage()));
        } catch (RefusedReview e) {
            return e.reply();
        }
    }

    /**
     * Answers the form of the page.
     *
     * @throws RefusedReview where the endpoint answers with an error
     */
    public PlacementReviews.Reviewed review(RoutedRequest request, PlacementReviews.Form form) {
        require(request, Optional.empty());
        return reviews.review(form, callerOf(request), this);
    }

    /**
     * Returns the running cluster, or throws {@link RefusedReview} unless the caller may see all
     * namespaces.
     */
    public Situation wholeCluster(RoutedRequest request) {
        require(request, Optional.of(""));
        return read();
    }

    @Override
    public List<ListedFact> forManifest(Set<String> namespaces, Set<String> kinds) {
        try {
            return source.forManifest(namespaces, kinds);
        } catch (Snapshot.NotKnown e) {
            throw new RefusedReview(FailureStatus.UNAVAILABLE, String.valueOf(e.getMessage()));
        }
    }

    @Override
    public Situation withBudgets() {
        try {
            return source.withBudgets(source.read()).questions().situation();
        } catch (Snapshot.NotKnown e) {
            throw new RefusedReview(FailureStatus.UNAVAILABLE, String.valueOf(e.getMessage()));
        }
    }

    @Override
    public Situation read() {
        try {
            return source.read().questions().situation();
        } catch (Snapshot.NotKnown e) {
            throw new RefusedReview(FailureStatus.UNAVAILABLE, String.valueOf(e.getMessage()));
        }
    }

    private PlacementReviews.Caller callerOf(RoutedRequest request) {
        return new PlacementReviews.Caller() {
            @Override
            public void authorize(Optional<String> namespace) {
                require(request, Optional.of(namespace.orElse("")));
            }

            @Override
            public boolean isGone() {
                return request.abandoned().getAsBoolean();
            }
        };
    }

    private void require(RoutedRequest request, Optional<String> namespace) {
        Optional<RefusedReview> refusal = RefusedReview.of(access.decide(request, namespace));
        if (refusal.isPresent()) {
            throw refusal.get();
        }
    }

    private static Reply yaml(Reply reply) {
        return new Reply(
                reply.status(),
                "application/yaml",
                YAML.writeValueAsBytes(JSON.readTree(reply.body())),
                reply.outcome(),
                reply.problem(),
                reply.headers());
    }
}
