package dev.holdfast.web.page;

import dev.holdfast.dryrun.plan.PlacementReview;
import dev.holdfast.dryrun.plan.PlacementText;
import dev.holdfast.policy.Domain;
import dev.holdfast.serving.Reply;
import dev.holdfast.serving.RoutedRequest;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.web.access.PageAccess;
import dev.holdfast.web.api.FailureStatus;
import dev.holdfast.web.api.PlacementReviews;
import dev.holdfast.web.api.RefusedReview;
import dev.holdfast.web.api.ReviewEndpoint;
import dev.holdfast.whatif.WhatIf;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The dry run as a form. It asks the {@link ReviewEndpoint}, so it has the same permissions and
 * limits.
 */
record TryPage(Layout layout, ReviewEndpoint dryRun) {
    /**
     * What the user has entered.
     *
     * @param drains whether the target is drained, and not lost
     * @param target a node's name, or {@code DOMAIN=VALUE}; empty for none
     */
    private record Form(String manifest, boolean drains, String target) {
        String domain() {
            return target.contains("=") ? target.split("=", 2)[0] : Domain.NODE_NAME;
        }

        String value() {
            return target.substring(target.indexOf('=') + 1);
        }
    }

    Reply blank(String example) {
        return page(Optional.empty(), Html.NONE, new Form(example, false, ""));
    }

    Reply tooLarge() {
        return refused(
                new RefusedReview(
                        FailureStatus.TOO_LARGE,
                        "the form is longer than dryRun.limits.bodyBytes allows. Go back to your text and leave out large ConfigMaps, or run holdfast plan -f"),
                new Form("", false, ""));
    }

    Reply answer(RoutedRequest request) {
        if (!isSameOrigin(request)) {
            return FailureStatus.FORBIDDEN.reply("pages of other sites may not ask");
        }
        Map<String, String> fields = request.form().orElse(Map.of());
        Form form =
                new Form(
                        fields.getOrDefault("manifest", ""),
                        "drain".equals(fields.get("action")),
                        fields.getOrDefault("target", "").strip());
        try {
            return page(Optional.empty(), result(ask(request, form)), form);
        } catch (RefusedReview e) {
            return refused(e, form);
        }
    }

    /**
     * A browser sends Sec-Fetch-Site only over HTTPS or to localhost. Elsewhere the Origin decides.
     */
    private static boolean isSameOrigin(RoutedRequest request) {
        return request.header("sec-fetch-site").isPresent()
                ? PageAccess.isFromOurPage(request)
                : request.header("origin")
                        .map(origin ->
                                origin.endsWith(
                                        "://" + request.header("host").orElse(request.host())))
                        .orElse(true);
    }

    private PlacementReviews.Reviewed ask(RoutedRequest request, Form form) {
        if (form.manifest.isBlank() && form.target.isEmpty()) {
            throw new RefusedReview(
                    FailureStatus.BAD_REQUEST, "enter a manifest, or a node or zone");
        }
        Map<String, List<String>> trouble = new HashMap<>();
        if (!form.target.isEmpty()) {
            List<String> nodes =
                    WhatIf.knownNodesOf(
                                    dryRun.wholeCluster(request).view(),
                                    form.domain(),
                                    form.value())
                            .stream()
                            .map(NodeState::name)
                            .toList();
            // For an unknown name, the error about a loss lists the names that exist.
            if (form.drains && !nodes.isEmpty()) {
                trouble.put("drain", nodes);
            } else {
                trouble.put("lose", List.of(form.domain() + "=" + form.value()));
            }
        }
        return dryRun.review(request, form.manifest.getBytes(StandardCharsets.UTF_8), trouble);
    }

    private static Html result(PlacementReviews.Reviewed reviewed) {
        PlacementReview.Status status = reviewed.status();
        ClusterView view = reviewed.situation().view();
        Stream<MapPod> pods =
                status.members().stream()
                        .filter(member -> member.change() != PlacementReview.Move.GONE)
                        .sorted(
                                Comparator.comparing(
                                        member -> member.change() == PlacementReview.Move.KEEP))
                        .map(member ->
                                MapPod.on(
                                        view,
                                        member.name(),
                                        member.node(),
                                        switch (member.change()) {
                                            case NEW -> "new";
                                            case MOVED -> "moved";
                                            case NONE -> "no node";
                                            case KEEP, GONE -> "";
                                        }));
        Set<String> drained = Set.copyOf(reviewed.spec().drain());
        Set<NodeState> lost =
                reviewed.spec().lose().stream()
                        .map(loss -> loss.split("=", 2))
                        .flatMap(loss -> WhatIf.nodesOf(view, loss[0], loss[1]).stream())
                        .collect(Collectors.toSet());
        Html map =
                new PlacementMap(view, pods, PlacementMap.LARGE)
                        .without(node -> drained.contains(node.name()), "drained")
                        .without(lost::contains, "lost")
                        .html();
        return Html.of(
                "<p class=\"todo\" id=\"verdict\">{}</p>\n{}<pre tabindex=\"0\">{}</pre>\n",
                status.summary(),
                map,
                PlacementText.of(status).text());
    }

    private Reply refused(RefusedReview refusal, Form form) {
        return page(
                Optional.of(refusal.status()),
                Html.of(
                        "<p class=\"todo error\" role=\"alert\">{}</p>\n",
                        String.valueOf(refusal.getMessage())),
                form);
    }

    private Reply page(Optional<FailureStatus> failure, Html answer, Form form) {
        return layout.form(
                failure,
                Html.of(
                        """
                        <h1>Try a change</h1>
                        <p class="lead">See where pods would run, and whether their data would survive. Nothing changes in the cluster.</p>
                        {}<form class="try" method="post" action="/try">
                        <label for="manifest">A manifest to apply, as YAML or JSON</label>
                        <textarea id="manifest" name="manifest" rows="16" spellcheck="false" wrap="off">
                        {}</textarea>
                        <label for="target">A node or zone to lose or to drain (optional)</label>
                        <div><select name="action" aria-label="What happens to it"><option value="lose">Lose</option><option value="drain"{}>Drain</option></select>
                        <input id="target" name="target" value="{}" placeholder="a node's name, or zone=NAME">
                        <button>Try it</button></div>
                        </form>
                        """,
                        answer,
                        form.manifest,
                        form.drains ? " selected" : "",
                        form.target));
    }
}
