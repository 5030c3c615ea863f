package dev.holdfast.dryrun.survive;

import dev.holdfast.dryrun.advice.Advice;
import dev.holdfast.dryrun.advice.SearchBudget;
import dev.holdfast.dryrun.lint.Lint;
import dev.holdfast.eviction.DisruptionBudgets;
import dev.holdfast.policy.Domain;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.presets.discovery.Evidence;
import dev.holdfast.presets.discovery.PresetBasis;
import dev.holdfast.presets.discovery.ReportUse;
import dev.holdfast.status.HeldMembers;
import dev.holdfast.status.Survival;
import dev.holdfast.status.Survival.RoleReport;
import dev.holdfast.status.Wording;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.DatabaseNeed;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.Unread;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ForkJoinTask;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The answer of {@code holdfast survive}: which failures of nodes and zones each database survives.
 *
 * @param held the members that are stuck on nodes which do not answer
 * @param undescribedWorkloads the workloads with data that neither a policy nor a preset describes,
 *     as {@code namespace/name}
 * @param skippedWorkloads those of them that got no answer at all, because presets are switched off
 * @param readFailures why whole databases may be missing from the answer
 * @param storage what the answers rest on as far as storage goes
 * @param summary one line for each database of the roles
 * @param reporterHint what the answer assumes because no reporter asks a database, and how to set
 *     one up
 */
public record Survive(
        List<OfRole> roles,
        HeldMembers held,
        List<String> undescribedWorkloads,
        List<String> skippedWorkloads,
        Lint findings,
        List<String> readFailures,
        List<StorageNote> storage,
        SurviveSummary summary,
        Optional<String> reporterHint) {

    public Survive {
        roles = List.copyOf(roles);
        undescribedWorkloads = List.copyOf(undescribedWorkloads);
    }

    /** The roles in the order of the {@link #summary}. */
    public List<OfRole> worstFirst() {
        Map<String, List<OfRole>> byPolicy =
                roles.stream().collect(Collectors.groupingBy(OfRole::policy));
        return summary().databases().stream()
                .flatMap(one -> byPolicy.getOrDefault(one.policy(), List.of()).stream())
                .toList();
    }

    /** The worst result. What was not read or not judged is unknown. */
    public Result result() {
        return summary().databases().stream()
                .map(SurviveSummary.Database::result)
                .reduce(
                        readFailures.isEmpty() && skippedWorkloads.isEmpty()
                                ? Result.HOLD
                                : Result.UNKNOWN,
                        Result::worse);
    }

    /** The optional parts of the answer. */
    public enum Detail {
        /** Every change that would make a failing goal hold, and what is redundant. */
        ADVICE,
        /** How close the data is to a loss now. */
        EXPOSURE
    }

    /**
     * The answer for one role of a policy.
     *
     * @param title the policy, and the role where the policy has several
     * @param down names of its members that do not run, or do not exist
     * @param parked the names of those that a user has parked
     * @param behind a clause for each member that a report calls behind, beginning with its name
     * @param answers a row for each of its goals, in their order
     * @param preset the preset that judges it; empty if a user's policy does
     * @param needs the databases that it depends on. The results in {@code report} include them
     * @param notes what to know about its database, in sentences. They include {@code behind}
     * @param workload present if nothing says what its pods need
     * @param reports the DataReports about its members, and about the databases that it depends on
     */
    public record OfRole(
            String title,
            RoleReport report,
            List<String> down,
            List<String> parked,
            List<String> behind,
            List<GoalAnswer> answers,
            Advice.OfRole advice,
            Optional<Assumed> preset,
            Evidence evidence,
            List<DatabaseNeed> needs,
            List<String> notes,
            Optional<UnknownWorkload> workload,
            List<ReportUse> reports) {
        public OfRole {
            down = List.copyOf(down);
            parked = List.copyOf(parked);
        }

        /** The key of its policy, {@code namespace/name}. */
        public String policy() {
            return advice.policy();
        }

        /**
         * The answers that count. Nobody asked a generated policy to survive a zone where there is
         * none.
         */
        public List<GoalAnswer> counted() {
            return answers.stream().filter(answer -> !answer.moot() || preset.isEmpty()).toList();
        }

        /** What the answers rest on, in sentences. */
        public List<String> basis() {
            return Stream.of(
                            ReportUse.texts(reports, false),
                            preset.stream()
                                    .map(it ->
                                            (it.database() + ", no policy. " + it.basis().text())
                                                    .strip()),
                            Stream.of(needed() + evidence.text()),
                            ReportUse.texts(reports, true))
                    .flatMap(sentences -> sentences)
                    .toList();
        }

        /** Returns the sentence that names the databases which this one depends on. */
        private String needed() {
            List<String> names = needs.stream().map(DatabaseNeed::policy).distinct().toList();
            return names.isEmpty() ? "" : "The result includes " + Wording.names(names) + ". ";
        }

        /** What to do about failing goals: {@code To fix it: ...}; empty when nothing is known. */
        public Optional<String> fix() {
            return advice.best().map(best -> SurviveText.fix(this, best));
        }
    }

    /** A database that a preset judges, and what that rests on for a role. */
    public record Assumed(String database, PresetBasis basis) {}

    /**
     * Judges every role of the policies that are shown, sorted by policy.
     *
     * @param shown tests {@code namespace/name}
     * @param now the current time
     * @param budget bounds the changes that are tried for the advice
     */
    public static Survive of(
            Predicate<String> shown,
            Databases databases,
            DisruptionBudgets budgets,
            Instant now,
            SearchBudget budget) {
        ClusterView view = databases.view();
        List<PolicyMembers> policies =
                Advice.policies(view).stream()
                        .filter(each -> shown.test(each.policy().key()))
                        .toList();
        // Linting takes as long as judging all goals, so it runs in parallel.
        ForkJoinTask<Lint> lint = ForkJoinTask.adapt(() -> Lint.of(databases, policies)).fork();
        List<OfRole> roles = new ArrayList<>();
        StorageNote.Collector storage = new StorageNote.Collector(view);
        RoleAnswers answers = new RoleAnswers(databases, budgets, now, budget);
        for (PolicyMembers policy : policies) {
            for (int role = 0; role < policy.roles().size(); role++) {
                if (databases
                        .reported()
                        .repeats(policy.policy().key(), policy.roles().get(role).role().name())) {
                    continue;
                }
                RoleReport report = Survival.role(view, policy, role);
                storage.add(policy.policy().key(), policy.roles().get(role), report);
                roles.add(answers.of(policy, role, report));
            }
        }
        Set<String> withYes =
                roles.stream()
                        .filter(role ->
                                role.answers().stream().anyMatch(it -> it.result() == Result.HOLD))
                        .map(OfRole::policy)
                        .collect(Collectors.toSet());
        return new Survive(
                roles,
                HeldMembers.of(view, policies),
                databases.unknown().stream().filter(shown).toList(),
                databases.unjudged().stream().filter(shown).toList(),
                lint.join(),
                Unread.hiding(
                        view.unread().stream()
                                .filter(one ->
                                        one.namespace().isEmpty()
                                                || shown.test(one.namespace() + "/")
                                                || policies.stream()
                                                        .anyMatch(policy ->
                                                                policy.policy()
                                                                        .namespace()
                                                                        .equals(one.namespace())))
                                .toList()),
                storage.notes(),
                SurviveSummary.of(
                        roles,
                        view.nodes().stream()
                                .noneMatch(node -> node.labels().containsKey(Domain.ZONE.key()))),
                databases.unasked(
                        policies.stream().map(it -> it.policy().key()).toList(),
                        withYes::contains,
                        "survive"));
    }
}
