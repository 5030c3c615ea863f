package dev.holdfast.operations.move;

import dev.holdfast.dryrun.PodName;
import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.Unanswerable;
import dev.holdfast.dryrun.text.Lines;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.move.check.MoveDecision;
import dev.holdfast.move.check.MoveDecision.Go;
import dev.holdfast.move.check.MoveDecision.Way;
import dev.holdfast.operations.QuestionsSource;
import dev.holdfast.operations.Terminal;
import dev.holdfast.operations.drain.DrainProgress;
import dev.holdfast.operations.drain.EvictionGate;
import dev.holdfast.operations.drain.KubeletLeases;
import dev.holdfast.operations.drain.PatientApi;
import dev.holdfast.operations.drain.ResyncPermissions;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;

/**
 * The {@link MoveEnvironment} of a real cluster and a user at the terminal. Before a move it checks
 * the prerequisites, prints the plan with the volumes that would be deleted, and asks for
 * confirmation.
 */
public final class MoveSession implements MoveEnvironment {
    /** How long a read of a Lease waits for an API server that is unavailable. */
    private static final Duration LEASE_PATIENCE = Duration.ofSeconds(30);

    private final KubernetesClient client;
    private final QuestionsSource reader;
    private final PodName name;
    private final boolean mayDeleteVolumes;
    private final boolean yes;
    private final PrintWriter out;
    private final MovePrerequisites prerequisites;
    private final boolean everywhere;
    private final PatientApi api;
    private final EvictionGate gate;

    /** Waits for the plan, since a move that deletes data fails instead of warning. */
    private final List<String> unreadLeases = new CopyOnWriteArrayList<>();

    /** Gets the warnings of the first read only, since later reads would repeat them. */
    private PrintWriter warnings;

    /** Whether the last read found that the move may destroy the member's disk. */
    private boolean losesDisk;

    /** Whether the move has come as far as the check of the permissions that its plan needs. */
    private boolean reviewed;

    /** Creates a session for one pod. The client is not closed by this class. */
    public MoveSession(
            KubernetesClient client,
            QuestionsSource reader,
            PodName name,
            boolean mayDeleteVolumes,
            boolean yes,
            PrintWriter out,
            PrintWriter err)
            throws CommandFailed {
        this.client = client;
        this.reader = reader;
        this.name = name;
        this.mayDeleteVolumes = mayDeleteVolumes;
        this.yes = yes;
        this.out = out;
        this.warnings = err;
        this.prerequisites = new MovePrerequisites(client, name.namespace());
        this.everywhere = prerequisites.mayListAllPods();
        this.api =
                new PatientApi(client, LEASE_PATIENCE, new DrainProgress(err, false, Instant::now));
        this.gate = new EvictionGate(new Unwatched(new KubeletLeases(api, unreadLeases::add)));
    }

    /** The Leases of nodes, for a command that watches nothing. */
    private record Unwatched(KubeletLeases heartbeats) implements EvictionGate.Signs {
        @Override
        public Instant now() {
            return Instant.now();
        }

        @Override
        public Map<String, Instant> renewals(List<String> nodes) throws CommandFailed {
            return KubeletLeases.renewals(nodes, heartbeats::of);
        }

        @Override
        public Optional<ClusterView> watched() {
            return Optional.empty();
        }
    }

    @Override
    public EvictionGate gate() {
        return gate;
    }

    @Override
    public Questions read() throws CommandFailed {
        PrintWriter err = warnings;
        warnings = new PrintWriter(PrintWriter.nullWriter());
        Questions read = everywhere ? reader.read(err) : reader.read(name.namespace(), err);
        Predicate<PodState> member = pod -> pod.key().equals(name.toString());
        losesDisk = mayDeleteVolumes && mayLoseItsDisk(read);
        return losesDisk
                ? reader.asked(read, member, member, err)
                : reader.asked(read, member, err);
    }

    /** Whether the move would delete data, or is refused for the lack of other members with it. */
    private boolean mayLoseItsDisk(Questions read) {
        try {
            for (MoveDecision.Aim aim : MoveDecision.Aim.values()) {
                boolean loses =
                        switch (read.move(name, aim)) {
                            case Go go -> go.deletesData();
                            case MoveDecision.Refused refused ->
                                    refused.cause() == MoveDecision.Cause.CANNOT_REBUILD;
                        };
                if (loses) {
                    return true;
                }
            }
            return false;
        } catch (Unanswerable _) {
            // The move fails with this cause, and deletes nothing.
            return false;
        }
    }

    @Override
    public void review(Questions cluster, Go go) throws CommandFailed {
        ClusterView view = cluster.databases().view();
        String policy = view.policiesOf(go.pod()).getFirst().policy().name();
        reviewed = true;
        prerequisites.requirePermissions(go, policy);
        Optional<String> absent = prerequisites.withoutHoldfast(policy);
        if (absent.isPresent() && (go.way() == Way.PARK || go.way() == Way.PARK_AND_EMPTY)) {
            throw new CommandFailed(
                    ExitCode.UNAVAILABLE,
                    absent.get()
                            + ", so nothing would keep "
                            + name
                            + " away; nothing was changed");
        }
        VolumeDetails disks =
                new VolumeDetails(
                        go.claims().isEmpty()
                                ? List.of()
                                : ApiServerMember.call(
                                        "list volumes",
                                        () -> client.persistentVolumes().list().getItems()));
        Lines plan = MoveText.plan(view, go, disks.byName());
        if (!go.claims().isEmpty()) {
            Map<String, PersistentVolumeClaimSpec> templates = templates(go);
            disks.requireFree(view, go, templates);
            disks.smaller(go, templates).forEach(warning -> plan.add("", warning));
        }
        absent.filter(_ -> go.way() != Way.WAIT)
                .ifPresent(why ->
                        plan.add(
                                "",
                                "Warning: %s, so kube-scheduler may choose any node."
                                        .formatted(why)));
        unreadLeases.forEach(warning -> plan.add("", warning));
        out.print(plan.text());
        out.flush();
    }

    /**
     * Adds the user's missing permissions to a failure that came before the move had a plan. One
     * missing permission may have caused it, such as that for the query, and the next would
     * otherwise show only in the next run.
     */
    public CommandFailed withMissingPermissions(CommandFailed failure) {
        boolean mayLackOne =
                losesDisk
                        || failure.exitCode() == ExitCode.UNAVAILABLE
                        || failure.exitCode() == ExitCode.CANNOT_TELL;
        if (reviewed || !mayDeleteVolumes || !mayLackOne) {
            return failure;
        }
        try {
            return ResyncPermissions.lacking(
                            api, new TreeSet<>(List.of(name.namespace())), List.of())
                    .map(text -> failure.followedBy(List.of(text, ResyncPermissions.EXAMPLE)))
                    .orElse(failure);
        } catch (CommandFailed _) {
            // The first failure says more.
            return failure;
        }
    }

    /** Returns the specs from which the pod's new claims will be created, by claim name. */
    private Map<String, PersistentVolumeClaimSpec> templates(Go go) throws CommandFailed {
        String owner = go.pod().owner().orElseThrow().name();
        Map<String, PersistentVolumeClaimSpec> templates = new HashMap<>();
        ApiServerMember.call(
                        "read StatefulSet " + owner,
                        () ->
                                client.apps()
                                        .statefulSets()
                                        .inNamespace(name.namespace())
                                        .withName(owner)
                                        .require())
                .getSpec()
                .getVolumeClaimTemplates()
                .forEach(claim ->
                        templates.put(
                                claim.getMetadata().getName() + "-" + name.name(),
                                claim.getSpec()));
        return templates;
    }

    @Override
    public void confirm(Go go) throws CommandFailed {
        if (!yes
                && !Terminal.agrees(
                        "this deletes the data of " + name,
                        "Delete the data of %s? You cannot undo this.".formatted(name))) {
            throw new CommandFailed(ExitCode.NO, "you did not agree; nothing was deleted");
        }
    }
}
