package dev.holdfast.operations.restart;

import dev.holdfast.eviction.volume.WipedNode;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.kube.Permission;
import dev.holdfast.operations.drain.DrainPermissions;
import dev.holdfast.operations.drain.DrainProgress;
import dev.holdfast.operations.drain.LeaseJournal;
import dev.holdfast.operations.drain.PatientApi;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

/**
 * The lock of {@code holdfast move --to-copies}, which restarts pods to bring them to their data.
 * It is the same Lease that {@code holdfast drain} takes: each command alone keeps the databases
 * safe, but two at once could evict two members together.
 */
final class RestartLock implements AutoCloseable {

    /** Long enough for the Lease of a crashed holder to run out. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(30);

    private final PatientApi api;
    private final LeaseJournal journal;
    private boolean held;

    RestartLock(PatientApi api) {
        this.api = api;
        this.journal = new LeaseJournal(api, LeaseJournal.MOVE_PREFIX + UUID.randomUUID());
    }

    /** Throws if the user may not take and release the Lease. */
    void requirePermissions() throws CommandFailed {
        List<Permission> missing = DrainPermissions.missingForLease(api);
        if (!missing.isEmpty()) {
            throw new CommandFailed(
                    ExitCode.UNAVAILABLE,
                    "you may not %s; no pod was evicted. The Lease keeps drains and other moves from evicting pods at the same time. manifests/examples/roles/drain.yaml grants these permissions"
                            .formatted(Permission.text(missing)));
        }
    }

    /** Takes the Lease, after a short wait if a drain or another move holds it. */
    void acquire(DrainProgress progress) throws CommandFailed {
        journal.acquire(MAX_WAIT, progress);
        held = true;
    }

    /**
     * Takes the Lease as {@link #acquire} does. If a drain or another move holds it, says so and
     * returns false.
     */
    boolean acquireUnlessBusy(DrainProgress progress) throws CommandFailed {
        try {
            acquire(progress);
            return true;
        } catch (CommandFailed e) {
            if (e.exitCode() != ExitCode.NO) {
                throw e;
            }
            progress.say(
                    DrainProgress.Event.note, List.of(), "Skipped all pods: " + e.getMessage());
            return false;
        }
    }

    /**
     * Returns the record that {@code drain --replace} keeps in this Lease, of the nodes whose disks
     * it has erased. Their storage system may still list the copies there, and no pod must be moved
     * to an empty copy.
     *
     * @throws CommandFailed when somebody else holds the Lease
     */
    List<WipedNode> wipedCopies() throws CommandFailed {
        if (!held) {
            return LeaseJournal.wipedWhileIdle(api);
        }
        journal.confirm();
        return journal.wiped().orElse(List.of());
    }

    @Override
    public void close() {
        journal.close();
    }
}
