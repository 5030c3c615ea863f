package dev.holdfast.eviction.storage;

import dev.holdfast.eviction.EvictionFindings;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.reason.FactRemedy;
import dev.holdfast.reason.Remedy;
import dev.holdfast.reason.RiskRemedy;
import dev.holdfast.status.Wording;
import dev.holdfast.view.ClusterView;
import java.util.ArrayList;
import java.util.List;

/** Words the verdict on the hostPaths of one pod or workload on a node that is to be replaced. */
record HostPathText(ClusterView view, NodeHostPaths.Writer writer, String node) {

    /**
     * Adds an unknown with its ways out, or a warning for data that the user gives up.
     *
     * @param unproven the paths that nothing clears
     */
    void addTo(EvictionFindings findings, List<String> unproven) {
        String paths = Wording.names(unproven.isEmpty() ? writer.paths() : unproven);
        String data = "the data of %s in the hostPath %s".formatted(writer.key(), paths);
        boolean left = writer.use().isPast();
        if (!unproven.isEmpty()) {
            findings.unknown(
                    left
                            ? "%s may still be on %s, and would be lost with it: an earlier pod may have run there"
                                    .formatted(data, node)
                            : "%s would be lost with %s, and nothing says that it exists elsewhere"
                                    .formatted(data, node),
                    waysOut(left, paths));
        } else if (writer.trusted()) {
            findings.lose(
                    "with --trust, Holdfast takes your word that %s has left nothing of value in the hostPath %s"
                            .formatted(writer.key(), paths));
        } else if (writer.accepted() && writer.pod().isEmpty()) {
            findings.lose(data + (left ? " may be" : " is") + " lost for good, which is accepted");
        }
    }

    /** Consent for a workload that has pods would also give up the directories that they use. */
    private List<Remedy> waysOut(boolean left, String paths) {
        List<Remedy> remedies = new ArrayList<>();
        if (left) {
            remedies.add(
                    new RiskRemedy.TrustDatabase(
                            writer.key(),
                            "nothing of value is left in %s on the nodes to be replaced%s"
                                    .formatted(
                                            paths,
                                            // The same option then vouches for the database.
                                            view.policy(writer.key()).isPresent()
                                                    ? ", and that other members have all data of those nodes"
                                                    : ""),
                            /* queryFailed= */ false));
        }
        remedies.add(new FactRemedy.DescribeHostPath(writer.namespace(), writer.workload()));
        if (writer.pod().map(view::policiesOf).orElse(List.of()).isEmpty()) {
            remedies.add(
                    new Remedy.InWords(
                            "if it is only a cache, and no policy selects the pod, give its workload or pod template the annotation "
                                    + WellKnown.DATA
                                    + "=none"));
        }
        if (writer.use() != NodeHostPaths.Use.MAY_HAVE_MOVED) {
            remedies.add(new RiskRemedy.AcceptLossWithNode(List.of(writer.key())));
        }
        return remedies;
    }
}
