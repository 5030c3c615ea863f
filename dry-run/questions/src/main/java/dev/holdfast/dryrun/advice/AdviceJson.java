package dev.holdfast.dryrun.advice;

import dev.holdfast.dryrun.situation.NamespaceScope;
import dev.holdfast.presets.discovery.Evidence;
import dev.holdfast.presets.discovery.ReportUse;
import dev.holdfast.status.Remark;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The output of {@code holdfast advise -o json}. Its field names are released, and must not change.
 */
public record AdviceJson(
        List<Role> roles,
        Optional<List<String>> namespaces,
        String evidence,
        Optional<LocalityAdvice> locality) {
    private static final String ONE_AT_A_TIME =
            "each was tried alone: remove one, then check again";

    /** Converts the advice. This tries the removal of each member, which is slow. */
    public static AdviceJson of(Advice advice) {
        return new AdviceJson(
                advice.roles().stream()
                        .map(role ->
                                Role.of(
                                        role,
                                        advice.improvements().getOrDefault(role, List.of()),
                                        advice.basis(role)))
                        .toList(),
                Optional.empty(),
                advice.roles().stream()
                        .map(role -> advice.basis(role).evidence())
                        .reduce(Evidence::and)
                        .orElse(Evidence.DECLARED)
                        .toString(),
                Optional.of(advice.locality()).filter(pods -> !pods.equals(LocalityAdvice.NONE)));
    }

    /** Returns this output with the namespaces that were read, if these are not all. */
    public AdviceJson in(NamespaceScope coverage) {
        return new AdviceJson(roles, coverage.namespaces(), evidence, locality);
    }

    record Role(
            String policy,
            String name,
            List<Goal> advice,
            Redundant redundant,
            List<Improved> improvements,
            List<Removed> removal,
            String evidence,
            List<String> notes,
            List<ReportUse> reports) {
        static Role of(Advice.OfRole role, List<Improvement> improvements, Advice.Basis basis) {
            return new Role(
                    role.policy(),
                    role.name(),
                    Goal.allOf(role),
                    Redundant.of(role),
                    improvements.stream().map(Improved::of).toList(),
                    role.removal().stream().map(Removed::of).toList(),
                    basis.evidence().toString(),
                    basis.needs(),
                    basis.reports());
        }
    }

    /** What would make one goal hold. */
    public record Goal(int goal, String result, List<Suggested> suggestions, List<String> notes) {
        /** Returns an entry for each goal of a role that does not hold. */
        public static List<Goal> allOf(Advice.OfRole role) {
            return role.goals().stream()
                    .map(goal ->
                            new Goal(
                                    goal.index(),
                                    goal.result().toString(),
                                    goal.suggestions().stream().map(Suggested::of).toList(),
                                    Remark.labelled(goal.notes())))
                    .toList();
        }
    }

    record Suggested(
            String kind,
            String text,
            List<Action> steps,
            List<Integer> holds,
            int margin,
            List<String> givesUp) {
        static Suggested of(Suggestion one) {
            return new Suggested(
                    one.kind().name(),
                    one.text(),
                    one.steps().stream().map(Action::of).toList(),
                    one.holds(),
                    one.margin(),
                    one.givesUp());
        }
    }

    record Action(
            String action,
            String subject,
            String from,
            String to,
            String note,
            Optional<String> command,
            Optional<String> caution) {
        static Action of(AdviceStep step) {
            return new Action(
                    step.action().name(),
                    step.subject(),
                    step.from(),
                    step.to(),
                    step.note(),
                    step.command(),
                    step.caution());
        }
    }

    record Improved(String text, List<Action> steps, List<Raised> raised) {
        static Improved of(Improvement one) {
            return new Improved(
                    one.move().text(),
                    List.of(Action.of(one.move())),
                    one.raised().stream()
                            .map(each -> new Raised(each.goal(), each.from(), each.to()))
                            .toList());
        }
    }

    record Raised(int goal, int from, int to) {}

    /** The members without which all goals hold, each alone. */
    public record Redundant(List<Spare> items, List<String> notes) {
        /** Tries the removal of each member, which takes time. */
        public static Redundant of(Advice.OfRole role) {
            List<Spare> items = role.redundant().stream().map(Spare::of).toList();
            return new Redundant(items, items.isEmpty() ? List.of() : List.of(ONE_AT_A_TIME));
        }
    }

    record Spare(String kind, List<String> subjects, String text, int margin) {
        static Spare of(MemberRemoval one) {
            return new Spare(
                    "Members",
                    List.of(one.member()),
                    "all goals hold without " + one.member(),
                    one.margin().orElse(0));
        }
    }

    record Removed(
            String member,
            String set,
            String node,
            int hold,
            int fail,
            int unknown,
            OptionalInt margin,
            boolean losesData,
            List<String> because) {
        static Removed of(MemberRemoval one) {
            return new Removed(
                    one.member(),
                    one.group(),
                    one.node(),
                    one.hold(),
                    one.fail(),
                    one.unknown(),
                    one.margin(),
                    one.losesData(),
                    one.because());
        }
    }
}
