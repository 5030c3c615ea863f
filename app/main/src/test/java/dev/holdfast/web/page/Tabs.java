package dev.holdfast.web.page;

import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.plan.PlacementReview;

/** What two tabs of the web UI show about a drain, as text. */
public final class Tabs {
    private Tabs() {}

    /** Returns the tab Nodes. */
    public static String nodes(Questions questions) {
        return text(
                new NodesView(
                                questions.situation().view(),
                                questions.overview(),
                                questions.drainOfEachNode(),
                                Html.NONE,
                                true)
                        .content());
    }

    /** Returns the answer of the tab Try. */
    public static String tried(PlacementReview.Status plan) {
        PlanView view = new PlanView(plan, false);
        return text(Html.all(view.verdict(), view.details()));
    }

    private static String text(Html html) {
        return html.markup().replaceAll("<[^>]*>", "").replace("&#39;", "'");
    }
}
