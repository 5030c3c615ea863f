package dev.holdfast.operations.move;

import dev.holdfast.dryrun.PodName;
import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.survive.SurviveText;
import dev.holdfast.dryrun.text.Lines;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.move.check.MoveDecision;
import dev.holdfast.move.check.MoveDecision.Go;
import dev.holdfast.move.check.MoveDecision.Refused;
import dev.holdfast.policy.Domain;
import dev.holdfast.reason.ToDo;
import dev.holdfast.status.Wording;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.rules.NamedPlaces;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Words the plan, the refusal and the result of {@code holdfast move} and {@code holdfast park}.
 */
public final class MoveText {
    private MoveText() {}

    /**
     * Returns a decision that allows the move, and turns a refusal into the command's error.
     *
     * @param done the verb for the error, such as {@code moved}
     * @throws CommandFailed if the decision is a refusal
     */
    public static Go allowed(MoveDecision decision, PodName pod, String done) throws CommandFailed {
        return switch (decision) {
            case Go go -> go;
            case Refused refused -> {
                Lines lines = new Lines().command("", "%s cannot be %s now:".formatted(pod, done));
                refused.why().forEach(why -> lines.add("  - ", why));
                refused.toDo().forEach(lines::toDo);
                throw CommandFailed.ofLines(
                        refused.unknown() ? ExitCode.CANNOT_TELL : ExitCode.NO,
                        lines.text().lines().toList());
            }
        };
    }

    /** Checks that a plan is still the one that the user agreed to. */
    static void requireSame(Go agreed, Go now) throws CommandFailed {
        if (agreed.way() != now.way()
                || !agreed.pod().uid().equals(now.pod().uid())
                || !agreed.claims().equals(now.claims())) {
            throw new CommandFailed(
                    ExitCode.NO,
                    "the pod or the PVCs of %s have changed meanwhile; run the command again"
                            .formatted(agreed.pod().key()));
        }
    }

    /**
     * Returns the text that says where the pod goes, and which claims are deleted.
     *
     * @param disks the sizes and reclaim policies by volume name; empty for a dump
     */
    public static Lines plan(ClusterView view, Go go, Map<String, VolumeDetails.Disk> disks) {
        PodState pod = go.pod();
        String from = pod.node().map(node -> " from " + place(view, node)).orElse("");
        String to = Wording.names(go.to().stream().map(node -> place(view, node)).toList());
        String moves =
                "%s can move%s to %s%s"
                        .formatted(pod.key(), from, go.to().size() > 1 ? "one of " : "", to);
        Lines lines = new Lines();
        lines.add(
                "",
                switch (go.way()) {
                    case WAIT -> pod.key() + " is ending or starting already.";
                    case PARK -> pod.key() + " can be parked. Its PVCs stay.";
                    case EVICT -> moves + ", by an eviction.";
                    case PARK_AND_EMPTY, EVICT_AND_EMPTY -> moves + ", but only without its data.";
                });
        if (!go.claims().isEmpty()) {
            lines.add("", "These PVCs are deleted:");
            go.claims().forEach(claim -> lines.add("  - ", claim(view, claim, disks)));
        } else if (go.deletesData()) {
            lines.add("", "Its data is deleted with its pod.");
        }
        if (go.deletesData()) {
            lines.add("", "It starts empty, and must resync from the other members.");
        }
        go.cautions().forEach(caution -> lines.add("", caution));
        go.beforeNewClaims(view)
                .ifPresent(first -> {
                    lines.add(
                            "",
                            "Warning: %s, so the new volumes could get no copy there. Fix that before the PVCs are deleted."
                                    .formatted(first.cause()));
                    lines.toDo(ToDo.of(first));
                });
        return lines;
    }

    /**
     * Describes a claim that will be deleted: its volume, size and place, and whether the volume is
     * deleted, too.
     */
    private static String claim(
            ClusterView view, ClaimState claim, Map<String, VolumeDetails.Disk> disks) {
        if (claim.volume().isEmpty()) {
            return claim.name() + ": it has no volume";
        }
        String name = claim.volume().get();
        List<String> facts = new ArrayList<>(List.of("volume " + name));
        Optional<VolumeDetails.Disk> disk = Optional.ofNullable(disks.get(name));
        disk.ifPresent(it -> facts.add(it.size()));
        Optional.ofNullable(view.volume(name))
                .map(volume -> NamedPlaces.in(view, volume.affinity()))
                .filter(places -> places.kind() != NamedPlaces.Kind.Nothing)
                .ifPresent(places ->
                        facts.add(
                                (places.kind() == NamedPlaces.Kind.Zones ? "in zone " : "on ")
                                        + Wording.names(
                                                places.values().stream().sorted().toList())));
        disk.ifPresent(it ->
                facts.add(
                        "reclaim policy %s: the volume %s"
                                .formatted(
                                        it.reclaimPolicy(),
                                        it.reclaimPolicy().equals("Retain")
                                                ? "stays until you delete it"
                                                : "is deleted, too")));
        return claim.name() + ": " + String.join(", ", facts);
    }

    private static String place(ClusterView view, String node) {
        return node
                + Optional.ofNullable(view.node(node))
                        .map(state -> state.labels().get(Domain.ZONE.key()))
                        .map(zone -> " (zone " + zone + ")")
                        .orElse("");
    }

    /** Where a member runs, and what its database survives now. */
    public static String result(Questions cluster, PodName name, String node) {
        ClusterView view = cluster.databases().view();
        StringBuilder text =
                new StringBuilder(
                        new Lines()
                                .add("", "%s runs on %s.".formatted(name, place(view, node)))
                                .text());
        Optional.ofNullable(view.pod(name.namespace(), name.name())).stream()
                .flatMap(pod -> view.policiesOf(pod).stream())
                .map(policy -> cluster.surviveBy(policy.policy().key()))
                .forEach(answer ->
                        text.append('\n').append(SurviveText.of(answer, Set.of()).text()));
        return text.toString();
    }
}
