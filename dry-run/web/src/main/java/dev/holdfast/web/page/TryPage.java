package dev.holdfast.web.page;

import dev.holdfast.policy.Domain;
import dev.holdfast.policy.document.Problem;
import dev.holdfast.serving.Reply;
import dev.holdfast.serving.RoutedRequest;
import dev.holdfast.status.Wording;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.web.access.PageAccess;
import dev.holdfast.web.api.DryRunEndpoint;
import dev.holdfast.web.api.FailureStatus;
import dev.holdfast.web.api.PlacementReviews;
import dev.holdfast.web.api.RefusedReview;
import dev.holdfast.whatif.WhatIf;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The dry run as a form. It asks the {@link DryRunEndpoint}, so it has the same permissions and
 * limits.
 */
record TryPage(Layout layout, DryRunEndpoint dryRun) {
    private static final Html TO_FORM =
            Html.of("<p><a href=\"#manifest\">Change the input</a></p>\n");

    /**
     * What the user has entered.
     *
     * @param namespace of objects that name none; empty for the one that the others name
     * @param drains whether the target is drained, and not lost
     * @param target the name of a node or a zone, or {@code DOMAIN=VALUE}, also with a space; empty
     *     for none
     */
    private record Form(String manifest, String namespace, boolean drains, String target) {}

    Reply blank(String example) {
        return page(Optional.empty(), Html.NONE, new Form(example, "", false, ""));
    }

    Reply tooLarge() {
        return refused(
                new RefusedReview(
                        FailureStatus.TOO_LARGE,
                        "the form is longer than dryRun.limits.bodyBytes allows. Go back to your text and leave out large ConfigMaps, or run holdfast plan -f"),
                new Form("", "", false, ""));
    }

    Reply answer(RoutedRequest request) {
        if (!isSameOrigin(request)) {
            return FailureStatus.FORBIDDEN.reply("pages of other sites may not ask");
        }
        Map<String, String> fields = request.form().orElse(Map.of());
        Form form =
                new Form(
                        fields.getOrDefault("manifest", ""),
                        fields.getOrDefault("namespace", "").strip(),
                        "drain".equals(fields.get("action")),
                        fields.getOrDefault("target", "").strip());
        try {
            return page(Optional.empty(), answer(request, form), form);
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

    private Html answer(RoutedRequest request, Form form) {
        if (form.manifest.isBlank() && form.target.isEmpty()) {
            throw new RefusedReview(
                    FailureStatus.BAD_REQUEST, "Enter a manifest, or a node or zone.");
        }
        if (!form.namespace.matches("([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?)?")) {
            throw new RefusedReview(
                    FailureStatus.BAD_REQUEST,
                    "A namespace has only small letters, digits and dashes.");
        }
        Map<String, List<String>> trouble =
                form.target.isEmpty()
                        ? Map.of()
                        : trouble(dryRun.wholeCluster(request).view(), form);
        PlacementReviews.Reviewed own =
                dryRun.review(
                        request, new PlacementReviews.Form(form.manifest, form.namespace, trouble));
        Html warnings =
                own.warnings().isEmpty()
                        ? Html.NONE
                        : Html.of(
                                "<p class=\"todo\">Warning about the manifest: {}.</p>\n",
                                String.join(". Also ", own.warnings()));
        return Html.all(warnings, answer(request, form, trouble, own));
    }

    private Html answer(
            RoutedRequest request,
            Form form,
            Map<String, List<String>> trouble,
            PlacementReviews.Reviewed own) {
        boolean afterLoss = !own.spec().lose().isEmpty();
        PlanView first = new PlanView(own.answer().own(), afterLoss);
        ClusterView view = afterLoss(own);
        Html heading =
                trouble.isEmpty()
                        ? Html.NONE
                        : Html.of(
                                "<h2>If you {} {}</h2>\n",
                                form.drains ? "drain" : "lose",
                                String.join(" ", target(view, form)));
        if (trouble.isEmpty() || own.status().objects().isEmpty()) {
            PlanView only = new PlanView(own.status(), afterLoss);
            return Html.all(
                    heading,
                    only.verdict(),
                    TO_FORM,
                    map(own, view, only.pods(view), only.atRisk(), !trouble.isEmpty()),
                    only.details());
        }
        // A manifest narrows the question to its own workloads, so the others need a second one.
        PlanView running =
                new PlanView(
                        dryRun.review(request, new PlacementReviews.Form("", "", trouble)).status(),
                        afterLoss);
        boolean manifestDecides = first.weight() >= running.weight();
        Set<String> drawn = new HashSet<>();
        return Html.all(
                heading,
                (manifestDecides ? first : running).verdict(),
                TO_FORM,
                map(
                        own,
                        view,
                        Stream.concat(first.pods(view), running.pods(view))
                                .filter(pod -> drawn.add(pod.key())),
                        Stream.of(first, running)
                                .flatMap(plan -> plan.atRisk().stream())
                                .collect(Collectors.toSet()),
                        true),
                Html.of(
                        "<h2>The manifest alone</h2>\n{}{}",
                        manifestDecides ? Html.NONE : first.partAnswer(),
                        first.details()),
                Html.of(
                        "<h2>The databases that run now</h2>\n{}{}",
                        manifestDecides ? running.partAnswer() : Html.NONE,
                        running.details()));
    }

    /**
     * Returns the cluster with the policies that presets add, in which the question's nodes are
     * lost.
     */
    private static ClusterView afterLoss(PlacementReviews.Reviewed reviewed) {
        ClusterView view = reviewed.situation().databases(reviewed.situation().view()).view();
        return WhatIf.lost(
                view,
                reviewed.spec().lose().stream()
                        .map(loss -> loss.split("=", 2))
                        .flatMap(loss -> WhatIf.nodesOf(view, loss[0], loss[1]).stream())
                        .toList());
    }

    /** Returns the domain and the name of the target. A name alone is a node, or else a zone. */
    private static String[] target(ClusterView view, Form form) {
        return form.target.matches("(?s).*[= ].*")
                ? form.target.split(" *= *| +", 2)
                : new String[] {
                    view.node(form.target) != null ? Domain.NODE_NAME : Domain.ZONE.name(),
                    form.target
                };
    }

    /** Returns the fields of the question for the target. */
    private static Map<String, List<String>> trouble(ClusterView view, Form form) {
        String[] named = target(view, form);
        List<String> nodes =
                WhatIf.knownNodesOf(view, named[0], named[1]).stream()
                        .map(NodeState::name)
                        .toList();
        if (nodes.isEmpty()) {
            Collection<String> zones = WhatIf.valuesOf(view, Domain.ZONE.name());
            throw new RefusedReview(
                    FailureStatus.INVALID,
                    "There is no node or zone %s. Nodes: %s.%s"
                            .formatted(
                                    form.target,
                                    Wording.names(WhatIf.valuesOf(view, Domain.NODE_NAME)),
                                    zones.isEmpty()
                                            ? ""
                                            : " Zones: " + Wording.names(zones) + "."));
        }
        return form.drains
                ? Map.of("drain", nodes)
                : Map.of("lose", List.of(named[0] + "=" + named[1]));
    }

    /**
     * @param atRisk the policies whose members are marked
     * @param withOthers whether to add the pods with volumes on the nodes that stay. Only for those
     *     who may see all pods
     */
    private static Html map(
            PlacementReviews.Reviewed reviewed,
            ClusterView view,
            Stream<MapPod> pods,
            Set<String> atRisk,
            boolean withOthers) {
        Set<String> drained = Set.copyOf(reviewed.spec().drain());
        Set<String> endangered =
                atRisk.stream()
                        .flatMap(policy -> view.policy(policy).stream())
                        .flatMap(policy -> policy.members().stream())
                        .map(PodState::key)
                        .collect(Collectors.toSet());
        // In a large cluster, the others would leave no room for the lost nodes.
        boolean addOthers = withOthers && view.nodeCount() < PlacementMap.LARGE;
        List<MapPod> named = pods.toList();
        Set<String> skipped = new HashSet<>();
        named.forEach(pod -> skipped.add(pod.key()));
        reviewed.status().members().forEach(member -> skipped.add(member.name()));
        Stream<MapPod> others =
                view.nodes().stream()
                        .filter(node ->
                                addOthers
                                        && !node.isLostInSimulation()
                                        && !drained.contains(node.name()))
                        .flatMap(node -> view.podsOn(node.name()).stream())
                        .filter(pod ->
                                !pod.claims().isEmpty()
                                        && !pod.finished()
                                        && !skipped.contains(pod.key()))
                        .map(pod -> MapPod.of(view, pod.key()));
        return new PlacementMap(
                        view,
                        Stream.concat(named.stream(), others)
                                .map(pod ->
                                        pod.atRiskIf(
                                                pod.state() != MapPod.State.changed
                                                        && endangered.contains(pod.key()))),
                        PlacementMap.LARGE)
                .without(node -> drained.contains(node.name()), "drained")
                .without(NodeState::isLostInSimulation, "lost")
                .html();
    }

    private Reply refused(RefusedReview refusal, Form form) {
        return page(
                Optional.of(refusal.status()),
                Html.of(
                        "<p class=\"todo error\" role=\"alert\">{}</p>\n",
                        refusal.problems().isEmpty()
                                ? String.valueOf(refusal.getMessage())
                                : refusal.problems().stream()
                                        .map(TryPage::worded)
                                        .collect(Collectors.joining(" "))),
                form);
    }

    /** The form has no fields {@code spec.apply} and {@code spec.drain}. */
    private static String worded(Problem problem) {
        if (problem.path().equals("spec.drain")) {
            return "Too many nodes for one drain: the list " + problem.message() + ".";
        }
        return (problem.path().isEmpty()
                                || problem.path().startsWith("spec.apply")
                                || problem.path().equals("spec")
                        ? "The manifest cannot be planned: " + problem.message()
                        : problem.toString())
                + (problem.message().endsWith("?") ? "" : ".");
    }

    private Reply page(Optional<FailureStatus> failure, Html answer, Form form) {
        return layout.form(
                failure,
                Html.of(
                        """
                        <h1>Try a change</h1>
                        <p class="lead">See where pods would run, and whether their data would survive. Nothing changes in the cluster.</p>
                        {}<form class="try" method="post" action="./try">
                        <label for="manifest">A manifest to apply, as YAML or JSON</label>
                        <textarea id="manifest" name="manifest" rows="16" spellcheck="false" wrap="off">
                        {}</textarea>
                        <label for="namespace">The namespace of its objects that name none (optional)</label>
                        <input id="namespace" name="namespace" value="{}" placeholder="default">
                        <label for="target">A node or zone to lose or to drain (optional)</label>
                        <div><select name="action" aria-label="What happens to it"><option value="lose">Lose</option><option value="drain"{}>Drain</option></select>
                        <input id="target" name="target" value="{}" placeholder="the name of a node or a zone">
                        <button>Try it</button></div>
                        </form>
                        """,
                        answer,
                        form.manifest,
                        form.namespace,
                        form.drains ? " selected" : "",
                        form.target));
    }
}
