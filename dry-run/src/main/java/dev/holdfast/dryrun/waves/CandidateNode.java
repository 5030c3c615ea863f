package dev.holdfast.dryrun.waves;

import dev.holdfast.view.PodState;
import java.util.List;
import java.util.Set;

/**
 * A node that is to go, with what waves need to know of it.
 *
 * @param id in the view
 * @param zone empty without the label
 * @param rack equal for the nodes of a zone whose members are in the same racks
 * @param evicted the pods that a drain evicts
 * @param members the pods of databases, evicted or not
 * @param leaders those of them that lead, by a report
 * @param spends what it takes of budgets
 * @param inTurn the keys of the pods that must run again before a budget lets the next one go
 * @param vital whether it runs a service that no wave may stop
 * @param kinds of its members, those of large databases
 */
record CandidateNode(
        String name,
        int id,
        String zone,
        String rack,
        List<PodState> evicted,
        List<PodState> members,
        List<PodState> leaders,
        List<WaveBudgets.Share> spends,
        Set<String> inTurn,
        boolean vital,
        List<Kind> kinds) {

    /** Equal for members that a database treats alike. */
    record Kind(String policy, List<Object> traits) {}

    /** How many things can keep it from a wave. */
    int weight() {
        return members.size() + spends.size() + (vital ? 1 : 0);
    }
}
