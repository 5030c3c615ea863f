package dev.holdfast.app.laws;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Run;
import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.members.DataStep;
import dev.holdfast.eviction.members.Eviction;
import dev.holdfast.eviction.members.GuardedRoles;
import dev.holdfast.eviction.members.PodAction;
import dev.holdfast.eviction.scaledown.Departure;
import dev.holdfast.move.Moves;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;

/** Each way in which Holdfast lets a member's data go: the columns of {@link DataPathsTest}. */
enum DataPath {
    DRAIN_CHECK("drain-check c1", DataStep.Stop.class),
    POD_CHECK("drain-check shop/MEMBER", DataStep.Stop.class),
    WAVES("waves c1", DataStep.Stop.class),
    PLAN_DRAIN("plan --drain c1", DataStep.Stop.class),
    NEW_IMAGE("plan -f MANIFEST", DataStep.Stop.class),
    OTHER_VOLUME("plan -f MANIFEST", DataStep.Update.class),
    SCALE_DOWN("plan shop/SET --replicas FEWER", DataStep.Removal.class),
    REPLACE("drain-check c1 --replace", DataStep.Replace.class),
    MOVE("move shop/MEMBER --dry-run --yes", DataStep.NewClaims.class),
    TO_COPIES("move --to-copies shop/MEMBER --dry-run --delete-emptydir-data", DataStep.Move.class),
    ADVICE("advise -n shop", DataStep.NewClaims.class),
    GUARD_EVICTION("", Departure.Evicted.class),
    GUARD_RESTART("", Departure.Restarted.class),
    GUARD_RECREATE("", Departure.Recreated.class),
    GUARD_PARKING("", Departure.Parked.class),
    PREEMPTION("", DataStep.Stop.class),
    LEADER_MOVE("", DataStep.Move.class);

    private static final Pattern ABOUT_DATA =
            Pattern.compile(
                    "HF4009|may have the (last|only)|lose data for good|no longer have its data");
    private static final Pattern STEP =
            Pattern.compile("(?i)\\b(move|rebuild|replace) (member )?db\\d?-\\d");
    private static final Pattern WARNS = Pattern.compile("(?i)is deleted|stays on|empty|deletes");

    private final String command;

    /** The kind of step that this path takes. */
    final Class<?> step;

    DataPath(String command, Class<?> step) {
        this.command = command;
        this.step = step;
    }

    /** Returns this path's cell of a row. */
    char ask(StoredData data, Path folder) throws IOException {
        return command.isEmpty() ? ofService(data) : ofCommand(data, folder);
    }

    private char ofCommand(StoredData data, Path folder) throws IOException {
        String line =
                command.replace("MEMBER", data.member())
                        .replace("SET", data.statefulSet())
                        .replace("FEWER", data.storage() == StoredData.Storage.PINNED ? "0" : "2")
                        .replace(
                                "MANIFEST",
                                Files.writeString(folder.resolve("new.yaml"), manifest(data))
                                        .toString());
        Run run =
                Run.of(
                        (line
                                        + " --state="
                                        + Files.writeString(
                                                folder.resolve("cluster.yaml"), dump(data)))
                                .split(" ", -1));
        String text = (run.out() + run.err()).replaceAll("\\s+", " ");
        assertThat(run.exitCode()).as("%s", text).isBetween(0, 2);
        if (this == ADVICE) {
            return !STEP.matcher(text).find() ? '-' : WARNS.matcher(text).find() ? 'w' : 'y';
        }
        return this == TO_COPIES && text.contains("No pod is remote")
                ? '-'
                : cell(run.exitCode() == 0, text);
    }

    private String manifest(StoredData data) {
        return this == NEW_IMAGE
                ? data.manifest().replace(":1'", ":2'")
                : data.manifest()
                        .replace(
                                "{name: data, mountPath: /data}", "{name: fresh, mountPath: /data}")
                        .replace("volumes: [", "volumes: [{name: fresh, emptyDir: {}}, ")
                        .replace("/srv/db", "/srv/new");
    }

    /** A move needs a reason: the member's node is cordoned, or it shares a zone with another. */
    private String dump(StoredData data) {
        if (this == MOVE) {
            return data.dump()
                    .replaceFirst(
                            "zone: c}}, spec: \\{}", "zone: c}}, spec: {unschedulable: true}");
        }
        return this == ADVICE ? data.inOneZone() : data.dump();
    }

    private char ofService(StoredData data) {
        ClusterView view =
                new Recorded(name(), Recorded.parse(data.dump())).questions().databases().view();
        PodState pod = requireNonNull(view.pod("shop", data.member()));
        Instant now = StoredData.NOW;
        if (this == LEADER_MOVE) {
            return new Moves(view, view.policiesOf(pod).getFirst(), (_, _) -> true, now)
                            .deletesData(pod)
                    ? 'D'
                    : 'y';
        }
        EvictionAnswer answer =
                switch (this) {
                    case GUARD_EVICTION -> new Departure.Evicted().ask(view, pod, now);
                    case GUARD_RESTART -> new Departure.Restarted().ask(view, pod, now);
                    case GUARD_RECREATE -> new Departure.Recreated("new").ask(view, pod, now);
                    case GUARD_PARKING -> new Departure.Parked(List.of()).ask(view, pod, now);
                    default -> Eviction.of(view, List.of(pod), PodAction.STOP, now);
                };
        return cell(
                this == PREEMPTION
                        ? GuardedRoles.mayPreempt(view, List.of(pod), now)
                        : answer.allowed(),
                answer.reasons().toString());
    }

    private static char cell(boolean allowed, String text) {
        return allowed ? 'y' : ABOUT_DATA.matcher(text).find() ? 'D' : 'n';
    }
}
