package dev.holdfast.presets.discovery;

import dev.holdfast.policy.WellKnown;
import dev.holdfast.presets.expression.Expression;
import dev.holdfast.presets.expression.ExpressionNames;
import dev.holdfast.presets.format.Preset;
import dev.holdfast.presets.format.ReportSection;
import dev.holdfast.presets.format.SettingSource;
import dev.holdfast.view.Durability;
import dev.holdfast.view.Durability.Query;
import dev.holdfast.view.PodState;
import dev.holdfast.view.ReportState;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Evaluates what a preset says about the {@link Durability} of one member. A condition that cannot
 * be evaluated counts as the worse case.
 *
 * @param member gives the values of the preset's names for that member
 */
record PresetDurability(Preset preset, PodState pod, ExpressionNames member) {

    /** Who says how many copies the member's data has. */
    enum Copies {
        BY_ANNOTATION,
        BY_GENERATED_POLICY,
        BY_WRITTEN_POLICY
    }

    /**
     * Returns the member's facts.
     *
     * @param reporter the value of its annotation {@link WellKnown#REPORTER}
     */
    Durability with(Optional<String> reporter, Copies stated) {
        Preset.Writes writes = preset.writes().orElse(Preset.Writes.BY_ROLES);
        Optional<String> queriedBy = reporter.or(this::ownReporter);
        boolean resyncs = preset.unfilled().filter(this::isFalse).isPresent();
        return new Durability(
                resyncs,
                preset.retention()
                        .filter(_ -> !resyncs)
                        .flatMap(time -> time.value(member))
                        .flatMap(Retention::seconds),
                fixedCopies(writes, stated),
                kindOf(writes),
                writes.primary()
                        .or(() -> preset.promotion().map(Preset.Promotes::primary))
                        .filter(this::isTrue)
                        .isPresent(),
                writes.likelyPrimary().filter(this::isTrue).isPresent(),
                Set.copyOf(writes.ignoredRoles()),
                query(queriedBy),
                hasLeader(writes) || queriedBy.filter(ReportState::hasLeader).isPresent(),
                preset.down().stream()
                        .filter(sign ->
                                sign.afterRestart().filter(when -> !isFalse(when)).isPresent())
                        .map(Preset.Down::because)
                        .findFirst(),
                preset.dataDirectories(),
                preset.afterEmptying());
    }

    private Optional<Boolean> fixedCopies(Preset.Writes writes, Copies stated) {
        Optional<Boolean> said = writes.fixedCopies().map(this::isTrue);
        return switch (stated) {
            case BY_ANNOTATION -> Optional.of(true);
            // Its roles are those of the preset.
            case BY_GENERATED_POLICY -> said;
            case BY_WRITTEN_POLICY ->
                    said.or(() ->
                            Optional.of(
                                    preset.roles().stream()
                                            .noneMatch(
                                                    role -> spreadsPieces(role) && mayHave(role))));
        };
    }

    /**
     * Whether the database chooses the members for each piece of data, by default or by a setting.
     */
    private static boolean spreadsPieces(Preset.PresetRole role) {
        return Stream.concat(
                        Stream.of(role.role()),
                        role.read().stream()
                                .flatMap(reading ->
                                        Stream.concat(
                                                Stream.of(reading.otherwise()),
                                                reading.from().stream().map(SettingSource::role))))
                .anyMatch(fields ->
                        fields.get("replication") instanceof Map<?, ?> its
                                && "Any".equals(its.get("by")));
    }

    /**
     * Whether the pod may have a role. Only a label that it has with another value rules one out.
     */
    private boolean mayHave(Preset.PresetRole role) {
        if (role.members().filter(this::isFalse).isPresent()) {
            return false;
        }
        return !(role.role().get("selector") instanceof Map<?, ?> selector
                        && selector.get("matchLabels") instanceof Map<?, ?> wanted)
                || wanted.entrySet().stream()
                        .allMatch(label -> {
                            String value = String.valueOf(label.getValue());
                            return value.contains("<")
                                    || pod.labels()
                                            .getOrDefault(String.valueOf(label.getKey()), value)
                                            .equals(value);
                        });
    }

    private Optional<String> ownReporter() {
        return preset.report().filter(this::mayApply).map(ReportSection::reporter);
    }

    private boolean hasLeader(Preset.Writes writes) {
        return writes.primary().isPresent()
                || kindOf(writes) == Durability.Writes.ASYNCHRONOUS
                || preset.promotion()
                        .filter(it -> it.when().filter(this::isFalse).isEmpty())
                        .isPresent()
                || ReportState.hasLeader(preset.database());
    }

    /**
     * Returns the facts of a member that no preset knows, and whose annotation names a reporter.
     */
    static Durability ofAnnotated(String reporter) {
        Durability none = Durability.UNKNOWN;
        return new Durability(
                none.resyncs(),
                none.retention(),
                none.fixedCopies(),
                none.writes(),
                none.primary(),
                none.likelyPrimary(),
                none.rolesWithoutWrites(),
                query(Optional.of(reporter)),
                ReportState.hasLeader(reporter),
                none.afterRestart(),
                none.dataDirectories(),
                none.afterEmptying());
    }

    /** A condition with values that only a query reads is unknown here. */
    private boolean mayApply(ReportSection report) {
        return report.when().filter(this::isFalse).isEmpty()
                && report.members().filter(this::isFalse).isEmpty();
    }

    private Durability.Writes kindOf(Preset.Writes writes) {
        if (writes.independent().filter(this::isTrue).isPresent()) {
            return Durability.Writes.INDEPENDENT;
        }
        if (!writes.asynchronous().map(this::isFalse).orElse(true)) {
            return Durability.Writes.ASYNCHRONOUS;
        }
        return writes.synchronous().filter(this::isTrue).isPresent()
                ? Durability.Writes.BY_RUNNING_COPIES
                : Durability.Writes.BY_QUORUM;
    }

    private static Query query(Optional<String> reporter) {
        if (reporter.isEmpty()) {
            return Query.UNSUPPORTED;
        }
        if (reporter.get().equals(WellKnown.NO_REPORTER)) {
            return Query.SWITCHED_OFF;
        }
        return ReportState.isBlindToResyncs(reporter.get())
                ? Query.BLIND_TO_RESYNCS
                : Query.POSSIBLE;
    }

    private boolean isTrue(Expression condition) {
        return condition.holds(member);
    }

    private boolean isFalse(Expression condition) {
        return condition.value(member).isPresent() && !condition.holds(member);
    }
}
