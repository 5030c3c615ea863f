package dev.holdfast.dryrun.lint;

import dev.holdfast.dryrun.text.Lines;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.policy.check.PolicyFinding;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.reason.Severity;
import dev.holdfast.status.PolicyReview;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The errors and warnings about the DataPlacementPolicies that users wrote, such as a selector that
 * matches no pod. {@code holdfast lint} prints them, and other answers include those of the
 * policies that they rely on. Sorted by policy, errors first.
 */
public record Lint(List<Item> items) {
    private static final Comparator<Item> ORDER =
            Comparator.comparing(Item::policy)
                    .thenComparing(item -> item.finding().severity())
                    .thenComparing(item -> item.finding().code())
                    .thenComparing(item -> item.finding().path());

    public Lint {
        items = items.stream().sorted(ORDER).toList();
    }

    /**
     * One finding.
     *
     * @param policy {@code namespace/name}
     */
    public record Item(String policy, PolicyFinding finding) {
        /** The word that people and {@code --fail-on} use. */
        public String severity() {
            return finding.severity() == Severity.Refused ? "error" : "warning";
        }
    }

    /** Checks all policies of a cluster. */
    public static Lint of(Databases databases) {
        return of(databases, databases.view().allPolicies());
    }

    /**
     * Checks some policies. Each is taken as the user wrote it, without the doubts that presets and
     * {@code --require} add.
     */
    public static Lint of(Databases databases, List<PolicyMembers> judging) {
        ClusterView written = databases.written();
        return of(
                written,
                judging.stream()
                        .map(PolicyMembers::policy)
                        .filter(policy -> !policy.generated())
                        .flatMap(policy -> written.policy(policy.key()).stream())
                        .toList());
    }

    /** Checks some policies of a view. Generated policies are skipped. */
    public static Lint of(ClusterView view, List<PolicyMembers> policies) {
        PolicyReview review = new PolicyReview(view);
        List<Item> items = new ArrayList<>();
        for (PolicyMembers policy : policies) {
            if (policy.policy().generated()) {
                continue;
            }
            review.of(policy)
                    .forEach(finding -> items.add(new Item(policy.policy().key(), finding)));
            SelectedPods.none(view, policy)
                    .ifPresent(finding -> items.add(new Item(policy.policy().key(), finding)));
        }
        return new Lint(items);
    }

    /** Checks the policies that select a pod, or all in its namespace if none does. */
    public static Lint of(Databases databases, PodState pod) {
        ClusterView view = databases.view();
        List<PolicyMembers> policies = view.policiesOf(pod);
        return of(databases, policies.isEmpty() ? view.policies(pod.namespace()) : policies);
    }

    /** How many findings are of this severity. */
    public int count(Severity severity) {
        return (int) items.stream().filter(item -> item.finding().severity() == severity).count();
    }

    /** A finding for programs. */
    public record Json(String code, String severity, String path, String message, String policy) {}

    /** The findings for programs. */
    public List<Json> json() {
        return items.stream()
                .map(item ->
                        new Json(
                                item.finding().code(),
                                item.severity(),
                                item.finding().path(),
                                item.finding().message(),
                                item.policy()))
                .toList();
    }

    /** The findings for people. */
    public Lines lines() {
        Lines lines = new Lines();
        for (Item item : items) {
            lines.verdict(
                    item.severity(),
                    item.finding().severity() == Severity.Refused ? Result.FAIL : Result.UNKNOWN,
                    ": " + item.policy() + " " + item.finding());
        }
        return lines;
    }
}
