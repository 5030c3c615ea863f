package dev.holdfast.dryrun.locality;

import dev.holdfast.dryrun.situation.NamespaceScope;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.view.Copies;
import dev.holdfast.whatif.WayHome;
import java.util.List;
import java.util.Optional;

/** The output of {@code holdfast locality -o json}. An empty optional is left out. */
public record LocalityJson(
        List<OfPod> pods, List<String> commands, Optional<List<String>> namespaces) {
    public static LocalityJson of(Locality answer, NamespaceScope coverage) {
        return new LocalityJson(
                answer.pods().stream().map(OfPod::of).toList(),
                answer.commands(),
                coverage.namespaces());
    }

    record OfPod(
            String pod,
            Optional<String> node,
            String locality,
            List<OfVolume> volumes,
            Optional<Help> help) {
        static OfPod of(Locality.OfPod one) {
            return new OfPod(
                    one.pod().key(),
                    one.pod().node(),
                    one.place().name(),
                    one.volumes().stream().map(OfVolume::of).toList(),
                    one.way().map(way -> Help.of(one, way)));
        }
    }

    record Help(String kind, String node, String text) {
        static Help of(Locality.OfPod one, WayHome way) {
            String text = LocalityText.help(one);
            if (way instanceof WayHome.Restart(String to, boolean needsLabel) && !one.primary()) {
                return new Help(needsLabel ? "LabelAndRestart" : "Restart", to, text);
            }
            return one.awaited()
                    .map(copy -> new Help("Wait", copy.node(), text))
                    .orElseGet(() -> new Help("Copy", one.pod().node().orElseThrow(), text));
        }
    }

    record OfVolume(String claim, List<OfCopy> copies, Optional<String> unknown) {
        static OfVolume of(DataVolume data) {
            return new OfVolume(
                    data.mount().claim(),
                    data.copies() instanceof Copies.Listed listed
                            ? listed.copies().stream()
                                    .map(copy -> new OfCopy(copy.node(), copy.state().name()))
                                    .toList()
                            : List.of(),
                    Optional.ofNullable(data.unknownCause()));
        }
    }

    record OfCopy(String node, String state) {}
}
