package dev.holdfast.dryrun.locality;

import dev.holdfast.dryrun.locality.Locality.OfPod;
import dev.holdfast.dryrun.locality.Locality.Place;
import dev.holdfast.dryrun.situation.NamespaceScope;
import dev.holdfast.dryrun.text.Lines;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.reason.ShellCommand;
import dev.holdfast.reason.StorageRemedy;
import dev.holdfast.reason.ToDo;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.status.Wording;
import dev.holdfast.view.Copies;
import dev.holdfast.view.Copy;
import dev.holdfast.whatif.RemoteCause;
import dev.holdfast.whatif.WayHome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Words the answer of {@code holdfast locality}: a summary, a row for each pod, and the commands to
 * type next. The terminal and the web page use the same texts.
 */
public final class LocalityText {
    /** With more namespaces to label than this, the answer names one Helm value instead. */
    private static final int MOST_COMMANDS = 3;

    private static final List<String> HEADER =
            List.of("POD", "NODE", "COPIES", "LOCALITY", "WHAT HELPS");

    private LocalityText() {}

    /** The whole answer. It ends with the next steps. */
    public static Lines of(Locality answer, LocalityGaps gaps, NamespaceScope coverage) {
        Lines lines = new Lines().add("", opening(answer, gaps));
        List<List<String>> rows = answer.pods().stream().map(LocalityText::cells).toList();
        if (!fitInColumns(rows)) {
            rows.forEach(row -> addBlock(lines, row));
        } else if (!rows.isEmpty()) {
            lines.gap()
                    .rows(
                            HEADER,
                            rows.stream()
                                    .map(row -> row.stream().map(Lines.Cell::of).toList())
                                    .toList());
        }
        if (!gaps.drivers().isEmpty()) {
            lines.gap().add("", leftOut(gaps.drivers()));
        }
        coverage.note().ifPresent(note -> lines.gap().add("", note));
        next(answer)
                .forEach(step -> {
                    lines.gap().add("", step.text());
                    step.commands().forEach(lines::command);
                });
        return lines;
    }

    private static String opening(Locality answer, LocalityGaps gaps) {
        if (gaps.emptyNamespace().isPresent() && gaps.ofInstallation()) {
            return "Holdfast sees no pod in namespace %s. It may not watch that namespace; ask without --server."
                    .formatted(gaps.emptyNamespace().get());
        }
        if (gaps.emptyNamespace().isPresent()) {
            return "There is no pod in namespace "
                    + gaps.emptyNamespace().get()
                    + gaps.meant().map("; did you mean %s?"::formatted).orElse(".");
        }
        return (answer.pods().isEmpty() && !gaps.drivers().isEmpty())
                ? "No pod has a volume that is known to be replicated."
                : summary(answer);
    }

    private static String leftOut(List<String> drivers) {
        return "Volumes of %s %s are left out: Holdfast does not know where their data is. If a driver keeps copies on nodes, give its storage profile with --profile FILE."
                .formatted(
                        drivers.size() == 1 ? "the driver" : "the drivers",
                        String.join(", ", drivers));
    }

    /** The last column may go below its row, but the names in the others are never broken. */
    private static boolean fitInColumns(List<List<String>> rows) {
        return IntStream.range(0, HEADER.size() - 1)
                        .map(column ->
                                3
                                        + rows.stream()
                                                .mapToInt(row -> row.get(column).length())
                                                .max()
                                                .orElse(0))
                        .sum()
                <= Lines.WIDTH;
    }

    /** Adds a row whose names are too long for a table. */
    private static void addBlock(Lines lines, List<String> row) {
        lines.gap()
                .add("", row.get(0) + ": " + row.get(3))
                .add("  ", "Node: " + row.get(1))
                .add("  ", "Copies: " + row.get(2));
        if (!row.get(4).isEmpty()) {
            lines.add("  ", "What helps: " + row.get(4));
        }
    }

    /** Returns the first sentences, which count the pods that run beside their data. */
    public static String summary(Locality answer) {
        List<Place> places = answer.pods().stream().map(OfPod::place).toList();
        if (places.isEmpty()) {
            return "No pod has a replicated volume.";
        }
        int unknown = Collections.frequency(places, Place.unknown);
        int beside = Collections.frequency(places, Place.beside);
        int away = (int) places.stream().filter(Place::isAway).count();
        if (places.stream().allMatch(Place.shared::equals)) {
            return "Every pod reads its replicated volume through a file server, so its node does not matter.";
        }
        return (unknown > 0
                        ? "The copies of %s are unknown. ".formatted(Wording.count(unknown, "pod"))
                        : "")
                + "On a node with a current copy: %d of %s."
                        .formatted(beside, Wording.count(beside + away + unknown, "running pod"));
    }

    private static boolean needsCopy(OfPod one) {
        return one.place().isAway()
                && one.beforeCopy().isEmpty()
                && one.way()
                        .filter(way ->
                                (one.primary() || !(way instanceof WayHome.Restart))
                                        && way != WayHome.Stays.NOT_ASKED
                                        && way != WayHome.Stays.OFF)
                        .isPresent();
    }

    /** What to type next, each after a sentence. */
    public static List<ToDo> next(Locality answer) {
        List<ToDo> steps = new ArrayList<>();
        List<String> namespaces =
                answer.pods().stream()
                        .filter(one -> !one.primary())
                        // A restart may help a pod that was not examined, too.
                        .filter(one ->
                                one.way()
                                        .map(WayHome.Restart.class::isInstance)
                                        .orElse(one.place().isAway()))
                        .map(one -> one.pod().namespace())
                        .distinct()
                        .toList();
        if (answer.pods().stream()
                .anyMatch(one -> one.way().orElse(null) == WayHome.Stays.NOT_ASKED)) {
            steps.add(
                    ToDo.of(
                            "kube-scheduler places pods without Holdfast. See why:",
                            "holdfast status"));
        }
        if (answer.unlabelled().size() > MOST_COMMANDS) {
            steps.add(
                    ToDo.of(
                            "To start the pods of all %d namespaces locally, give Holdfast's chart the Helm value locality=%s. For single namespaces, set the label %s=%2$s."
                                    .formatted(
                                            answer.unlabelled().size(),
                                            WellKnown.PREFERRED,
                                            WellKnown.LOCALITY)));
        } else if (!answer.unlabelled().isEmpty()) {
            steps.add(
                    new ToDo(
                            "With this label, an installed Holdfast starts pods on nodes that have their data:",
                            answer.commands()));
        }
        List<String> patches =
                answer.pods().stream()
                        .filter(LocalityText::needsCopy)
                        .flatMap(one -> one.toCopy().stream())
                        .distinct()
                        .toList();
        if (!patches.isEmpty()) {
            steps.add(
                    new ToDo(
                            "To add a copy where no restart helps, let the volume follow its pod. It then loses another copy, and follows the pod from now on:",
                            patches));
        }
        if (!namespaces.isEmpty()) {
            steps.add(
                    ToDo.of(
                            (answer.unlabelled().isEmpty() ? "To" : "Then, to")
                                    + " restart the remote pods so that they run locally, one at a time:",
                            "holdfast move --to-copies "
                                    + (namespaces.size() > 1
                                            ? "-A"
                                            : ShellCommand.of("-n", namespaces.getFirst()))));
        }
        return steps;
    }

    /**
     * Returns a pod's row: its name, its node, the nodes of its copies, its locality, and what
     * helps.
     */
    public static List<String> cells(OfPod one) {
        return List.of(
                one.pod().key(),
                one.pod().node().orElse("-"),
                one.volumes().stream()
                        .map(LocalityText::copies)
                        .distinct()
                        .collect(Collectors.joining(" + ")),
                place(one),
                help(one));
    }

    private static String place(OfPod one) {
        if (one.nodeIsDown()) {
            return "not running";
        }
        return switch (one.place()) {
            case beside -> "local";
            case zone -> "remote, in zone";
            case remote, unknown, pending, shared -> one.place().name();
        };
    }

    private static String copies(DataVolume data) {
        return data.copies() instanceof Copies.Listed listed
                ? listed.copies().stream()
                        .filter(Copy::hasData)
                        .map(copy ->
                                copy.node()
                                        + (copy.state() == Copy.State.Current
                                                ? ""
                                                : " (" + copy.state() + ")"))
                        .collect(Collectors.joining(", "))
                : "unknown";
    }

    /** What helps, as a clause; empty where nothing is wrong. */
    public static String help(OfPod one) {
        return switch (one.place()) {
            case beside -> "";
            case pending -> {
                if (one.pod().isPending()) {
                    yield "";
                }
                if (one.nodeIsDown() && !one.faulted()) {
                    yield "its node is not Ready; bring it back, or fence it";
                }
                yield one.faulted()
                        ? new StorageRemedy.RestoreVolumes(List.of(one.pod().name())).action()
                        : "it has not started on its node; read its events";
            }
            case shared -> "nothing: it reads through a file server";
            case unknown ->
                    one.volumes().stream()
                            .flatMap(data ->
                                    Locality.isUnread(data)
                                            ? Stream.of(
                                                    "PVC %s or its volume was not read"
                                                            .formatted(data.mount().claim()))
                                            : Stream.ofNullable(data.unknownCause()))
                            .findFirst()
                            .orElse("check its node, and the storage system there");
            case remote, zone ->
                    switch (one.way().orElse(null)) {
                        case null -> "not tried; ask about one namespace";
                        case WayHome.Restart _ when one.primary() ->
                                addCopy(one)
                                        + ". It is the primary, so a restart causes a failover";
                        case WayHome.Restart(String node, boolean needsLabel) ->
                                (needsLabel
                                                ? "the label "
                                                        + WellKnown.LOCALITY
                                                        + ", then a restart to "
                                                : "a restart, to ")
                                        + node;
                        case WayHome.Stays why -> addCopy(one) + ". No restart: " + why.text();
                        case WayHome.NoBetterNode(var causes, var partner) ->
                                partner.map(other ->
                                                "a restart together with %s, if both may be down at once; or %s"
                                                        .formatted(other, addCopy(one)))
                                        .or(() ->
                                                one.awaited()
                                                        .map(copy ->
                                                                "wait for the copy of PVC %s on %s, and check again"
                                                                        .formatted(
                                                                                copy.claim(),
                                                                                copy.node())))
                                        .orElseGet(() ->
                                                addCopy(one)
                                                        + ". No restart helps: "
                                                        + RemoteCause.text(causes));
                    };
        };
    }

    /** Returns the advice to give the pod's own node a copy of each volume. */
    private static String addCopy(OfPod one) {
        String node = one.pod().node().orElseThrow();
        List<String> steps = new ArrayList<>();
        for (DataVolume data : one.volumes()) {
            if (data.attracts()
                    && data.copies() instanceof Copies.Listed listed
                    && listed.serving().noneMatch(node::equals)) {
                String claim = data.mount().claim();
                if (one.beforeCopy().containsKey(claim)
                        && !listed.has(node, Copy.State.Rebuilding)) {
                    steps.add(
                            "%s takes no copy now; first %s"
                                    .formatted(node, one.beforeCopy().get(claim)));
                    continue;
                }
                String verb = listed.withData().anyMatch(node::equals) ? "rebuild the" : "add a";
                steps.add(
                        "%s copy of PVC %s on %s"
                                .formatted(
                                        listed.has(node, Copy.State.Rebuilding)
                                                ? "wait for the"
                                                : verb,
                                        claim,
                                        node));
            }
        }
        return steps.stream().distinct().collect(Collectors.joining(", and "));
    }
}
