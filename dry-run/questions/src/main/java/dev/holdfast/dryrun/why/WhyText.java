package dev.holdfast.dryrun.why;

import dev.holdfast.dryrun.text.Lines;
import dev.holdfast.dryrun.text.NodeNames;
import dev.holdfast.dryrun.why.Why.OfNode;
import dev.holdfast.placement.LocalityScorer;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.status.StartTrouble;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Words the answer of {@code holdfast why}. The terminal and the web page use the same sentences.
 */
public record WhyText(Why why) {
    /** Returns the text for a terminal. Nodes that are refused for the same reason share a row. */
    public Lines lines() {
        Lines lines = new Lines();
        if (why.nodes().stream().anyMatch(OfNode::allowed)) {
            lines.add("", headline());
            preferences().forEach(sentence -> lines.add("", sentence));
        } else {
            lines.verdict(headline(), Result.FAIL);
        }
        why.attempt().sentences().forEach(sentence -> lines.add("", sentence));
        why.toDo().ifPresent(lines::toDo);
        if (!why.refusals().isEmpty()) {
            lines.gap()
                    .table(
                            List.of("NOT ON", "BECAUSE", ""),
                            1,
                            why.refusals().stream()
                                    .map(each -> List.of(each.nodes(), each.because(), each.code()))
                                    .toList());
        }
        lines.gap();
        remarks().forEach(remark -> lines.add("", remark));
        return lines;
    }

    /** Which of the allowed nodes are preferred and why, in whole sentences. */
    public List<String> preferences() {
        List<String> sentences = new ArrayList<>();
        List<String> unrefused = names(node -> !node.allowed() && node.obstacle().isEmpty());
        if (!why.enforced()
                && why.presetAssumption().isPresent()
                && !unrefused.isEmpty()
                && why.nodes().stream().anyMatch(OfNode::allowed)) {
            sentences.add(
                    "Those are best for its database. Nothing is enforced, so kube-scheduler may also use: "
                            + NodeNames.of(unrefused));
        }
        why.locality()
                .flatMap(LocalityScorer::abstention)
                .map(PreferredNodes::whyNone)
                .ifPresent(sentences::add);
        why.preferred().forEach(group -> sentences.add(group.text(why.volumes().size())));
        if (sentences.isEmpty()
                && why.unasked().isEmpty()
                && (why.applies() || why.locality().isPresent())
                && names(OfNode::allowed).size() > 1) {
            sentences.add("None of them is preferred: they have the same score.");
        }
        return sentences;
    }

    /**
     * Returns the closing sentences: which rules apply, what is assumed, and where the pod's data
     * is.
     */
    public List<String> remarks() {
        List<String> remarks = new ArrayList<>();
        why.awaitsPolicyUntil()
                .ifPresent(until ->
                        remarks.add(
                                ("Its namespace is protected, so it gets no node until the policy of its new"
                                                + " database is in force (%s). It waits until %s at the latest.")
                                        .formatted(ReasonCode.AWAITS_POLICY.code(), until)));
        why.runsOn()
                .ifPresent(node ->
                        remarks.add(
                                "It is on "
                                        + node
                                        + " now. This result is for the pod that would replace it."));
        List<String> later = names(node -> !node.allowed() && node.allowedAfterWait());
        if (why.enforced() && !later.isEmpty()) {
            remarks.add("After maxWait it may also run on: " + NodeNames.of(later));
        }
        boolean unenforced =
                why.nodes().stream().anyMatch(node -> !node.allowed() && node.obstacle().isEmpty());
        if (why.locality().isPresent()) {
            remarks.add(
                    "No policy covers "
                            + why.pod()
                            + ". Locality is switched on, so Holdfast scores its nodes and refuses "
                            + (why.enforced() ? "some." : "none."));
        } else if (!why.applies() && !why.enforced()) {
            remarks.add(
                    "No policy covers " + why.pod() + ", so only the rules of Kubernetes apply.");
        } else if (!why.enforced() && why.presetAssumption().isEmpty() && unenforced) {
            remarks.add("The policy only warns: kube-scheduler may use the other nodes too.");
        }

        why.unasked()
                .filter(_ -> why.missingScheduler().isEmpty())
                .map(WhyText::text)
                .ifPresent(remarks::add);
        why.presetAssumption().ifPresent(remarks::add);
        why.takenForGranted().forEach(sentence -> remarks.add("Assumed: " + sentence));
        if (why.applies()) {
            remarks.add(why.evidence().text());
        }
        why.reports().forEach(report -> remarks.add(report.text()));
        if (!why.reports().isEmpty()) {
            remarks.add("Reports do not change where a pod may run. The policy alone says that.");
        }
        why.volumes().forEach(volume -> remarks.add(volume.text()));
        return remarks;
    }

    /**
     * Returns the first sentences: what is wrong now, what was not checked, and where the pod may
     * run.
     */
    public String headline() {
        if (why.missingScheduler().isEmpty()
                && why.trouble().flatMap(StartTrouble::obstacle).isPresent()) {
            return why.trouble().orElseThrow().text() + ".";
        }
        boolean mayBeFewer =
                !why.notModelled().isEmpty()
                        && why.nodes().stream()
                                .anyMatch(node ->
                                        why.enforced()
                                                ? node.allowed()
                                                : node.obstacle().isEmpty());
        return why.trouble().map(its -> its.text() + ". ").orElse("")
                + (mayBeFewer ? "Not checked: " + String.join(", ", why.notModelled()) + ". " : "")
                + places();
    }

    /** Returns the sentence that says where the pod may run, and what it still waits for. */
    private String places() {
        List<String> allowed = names(OfNode::allowed);
        if (why.missingScheduler().isPresent()) {
            return why.missingScheduler().get().text()
                    + (allowed.isEmpty()
                            ? " No node could take it either."
                            : " With a scheduler it could run on: " + NodeNames.of(allowed));
        }
        if (why.awaitsPolicyUntil().isPresent() && !allowed.isEmpty()) {
            return why.pod()
                    + " waits for its policy. Then it may run on: "
                    + NodeNames.of(allowed);
        }
        List<String> open = names(node -> node.obstacle().isEmpty());
        if (allowed.isEmpty() && !why.enforced() && !open.isEmpty()) {
            return "No node that can take %s is good for its database. Nothing is enforced, so Kubernetes may use: %s"
                    .formatted(why.pod(), NodeNames.of(open));
        }
        if (why.trouble().isPresent() && !allowed.isEmpty()) {
            boolean held = why.trouble().get().kind() == StartTrouble.Kind.ATTACHED_ELSEWHERE;
            return (held ? "Once that is detached, it" : "Its successor")
                    + " may run on: "
                    + NodeNames.of(allowed);
        }
        if (why.attempt().error().isPresent() && !allowed.isEmpty()) {
            return "%s waits because of an error of kube-scheduler. Without that it may run on: %s"
                    .formatted(why.pod(), NodeNames.of(allowed));
        }
        if (why.attempt().unschedulable().isPresent() && !allowed.isEmpty()) {
            return "kube-scheduler has found no node for %s. As far as Holdfast checks, it may run on: %s"
                    .formatted(why.pod(), NodeNames.of(allowed));
        }
        return allowed.isEmpty()
                ? why.pod() + " may run on no node" + (why.parked() ? ": it is parked." : ".")
                : why.pod() + " may run on: " + NodeNames.of(allowed);
    }

    private static String text(Why.Unasked unasked) {
        return (unasked.keptForGroup()
                        ? "It is in a scheduling group, so it keeps its scheduler. "
                        : "")
                + "The scheduler %s does not ask Holdfast about it, so no node is preferred."
                        .formatted(unasked.scheduler());
    }

    private List<String> names(Predicate<OfNode> test) {
        return why.nodes().stream().filter(test).map(OfNode::name).toList();
    }
}
