package dev.holdfast.replica;

import dev.holdfast.policy.DomainValue;
import dev.holdfast.policy.Goal.Operation;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.policy.Replication;
import dev.holdfast.quorum.Assume;
import dev.holdfast.quorum.ReplicaGroup;
import dev.holdfast.quorum.ReplicaGroup.Breaking;
import dev.holdfast.quorum.ReplicaGroup.Question;
import dev.holdfast.quorum.Shortfall;
import dev.holdfast.view.Topology;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Answers which failures one replica group survives, where some facts are unknown. A replica group
 * is the set of pods that hold the same data.
 *
 * <p>The group is built twice: with each unknown fact at its worst, and at its best. If one of
 * three members is on a node without a zone label, for example, the worst case puts it into
 * whichever zone fails, and the best case into a zone of its own. A goal holds if it holds in the
 * worst case, fails if it fails in the best case, and is unknown otherwise.
 *
 * <p>If no node at all has the label of a domain, a goal that loses that domain never holds.
 */
public final class GroupBounds {
    private final RoleContext role;
    private final GroupBuilder worstBuilder;
    private final GroupBuilder bestBuilder;
    private final ReplicaGroup worst;
    private final ReplicaGroup best;

    private GroupBounds(RoleContext role, GroupBuilder worstBuilder, GroupBuilder bestBuilder) {
        this.role = role;
        this.worstBuilder = worstBuilder;
        this.bestBuilder = bestBuilder;
        this.worst = worstBuilder.build();
        this.best = bestBuilder == worstBuilder ? worst : bestBuilder.build();
    }

    /**
     * Builds the worst and the best case of a group.
     *
     * @param members adds the members; called once, or twice when something is unknown
     */
    public static GroupBounds of(RoleContext role, Consumer<GroupBuilder> members) {
        return of(role, new GroupBuilder(role, Assume.WORST), members);
    }

    /**
     * Builds the worst and the best case of a group, with a builder that the caller reuses.
     *
     * @param worst an empty builder for the worst case. The caller may empty it again after the
     *     last answer
     */
    public static GroupBounds of(
            RoleContext role, GroupBuilder worst, Consumer<GroupBuilder> members) {
        members.accept(worst);
        if (worst.unknown().isEmpty()) {
            return new GroupBounds(role, worst, worst);
        }
        GroupBuilder best = new GroupBuilder(role, Assume.BEST);
        members.accept(best);
        return new GroupBounds(role, worst, best);
    }

    /**
     * Whether a goal holds.
     *
     * @param breakingFailure a smallest failure that breaks it, for example {@code zone/a}; an
     *     empty list: it is broken now; absent unless it fails
     * @param lost what that failure loses
     */
    public record Verdict(
            Result result, Optional<List<DomainValue>> breakingFailure, List<Operation> lost) {}

    /**
     * Returns whether the group survives the failures of a question, and if not, a failure that
     * breaks it.
     */
    public Verdict judge(Question question) {
        Result result = result(question);
        if (result != Result.FAIL) {
            return new Verdict(result, Optional.empty(), List.of());
        }
        Optional<Breaking> breaking = best.breaking(question);
        return new Verdict(
                result,
                breaking.map(
                        found -> found.losses().stream().map(bestBuilder.sites()::name).toList()),
                breaking.map(Breaking::lost).orElse(List.of()));
    }

    /** Returns whether the group survives the failures of a question. */
    public Result result(Question question) {
        if (worst.margin(question) >= 0) {
            return role.unlabelled(question).isEmpty() ? Result.HOLD : Result.UNKNOWN;
        }
        return best.margin(question) < 0 ? Result.FAIL : Result.UNKNOWN;
    }

    /**
     * Returns how many members the group has to spare for a question; negative if it fails. Empty
     * if the worst and the best case disagree on the sign.
     */
    public OptionalInt margin(Question question) {
        int low = worst.margin(question);
        boolean decided =
                low >= 0
                        ? role.unlabelled(question).isEmpty()
                        : best == worst || best.margin(question) < 0;
        return decided ? OptionalInt.of(low) : OptionalInt.empty();
    }

    /** How much work the answers took, in members looked at. */
    public long work() {
        return worst.work() + (best == worst ? 0 : best.work());
    }

    /** Returns the margin in the worst case. */
    public int leastMargin(Question question) {
        return worst.margin(question);
    }

    /**
     * Returns how far the group is from a goal even in the best case. If the database's racks come
     * from a pod label, each member counts: such a rack moves member by member, and only the last
     * move changes what a failure takes.
     */
    public Shortfall shortfall(Question question) {
        return best.shortfall(
                question,
                role.role().replication().rack().flatMap(Replication.Rack::label).isPresent());
    }

    /** Computes a number for the worst and the best case, and returns it if both are equal. */
    public OptionalInt agreed(ToIntFunction<ReplicaGroup> ask) {
        int low = ask.applyAsInt(worst);
        return best == worst || ask.applyAsInt(best) == low
                ? OptionalInt.of(low)
                : OptionalInt.empty();
    }

    /**
     * Returns four shares of the group's data, which add up to 1: with too few copies for reads and
     * writes, with just enough, with copies to spare, and unknown.
     */
    public double[] exposure() {
        double[] low = worst.exposure();
        double[] high = best.exposure();
        double below = Math.min(low[0], high[0]);
        double above = Math.min(low[2], high[2]);
        double limit = Math.min(low[1], high[1]);
        return new double[] {below, limit, above, Math.max(0, 1 - below - limit - above)};
    }

    /**
     * Returns a cache key that is equal for groups of a role that answer all questions alike. Null
     * if a fact is unknown, or the group {@link #isLargerThanDeclared}.
     */
    public @Nullable Object fingerprint() {
        return best == worst && !isLargerThanDeclared() ? worst.fingerprint() : null;
    }

    /** Whether every member serves now for certain. */
    public boolean serves() {
        return worst.allServe();
    }

    /** Whether every member serves now, or may. */
    public boolean mayServe() {
        return best.allServe();
    }

    /** Whether every member can run on another node when its own is lost. */
    public Result restarts() {
        return worst.allRestart() ? Result.HOLD : best.allRestart() ? Result.UNKNOWN : Result.FAIL;
    }

    /** Returns a clause for each fact that is unknown. */
    public List<String> unknown() {
        return List.copyOf(worstBuilder.unknown());
    }

    /** Returns the clauses that say why a question has no answer. */
    public List<String> unknown(Question question) {
        return role.unlabelled(question)
                .map(Topology::noNodeHas)
                .map(List::of)
                .orElseGet(this::unknown);
    }

    /** Returns whether the members have more votes than the policy's replication factor. */
    public boolean isLargerThanDeclared() {
        return worstBuilder.isLargerThanDeclared();
    }

    /** The size that the group is judged by. */
    public int size() {
        return worstBuilder.size();
    }

    /** The votes of all members. */
    public int present() {
        return worstBuilder.present();
    }
}
