package dev.holdfast.dryrun.overview;

import dev.holdfast.dryrun.overview.Overview.Database;
import dev.holdfast.dryrun.overview.Overview.Member;
import dev.holdfast.policy.PolicyStatus.Result;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The most likely cause for which a database does not survive the loss of a node or a zone. The
 * overview of a large cluster counts its databases by it.
 *
 * <p>It is the first of these facts that is true of the database, and takes no search. So removing
 * it may not be enough: the database's own page has the tested advice.
 */
public enum RiskCause {
    /** A database that it depends on fails, such as the Ceph that has its volumes. */
    NEEDED_DATABASE,
    /** A member does not run. */
    MEMBER_DOWN,
    /** It has a single pod. */
    ONE_POD,
    /** It does not survive the loss of a node, and several members run on one. */
    SAME_NODE,
    /** Several members run in a zone whose loss it does not survive. */
    SAME_ZONE,
    /**
     * Its members run and are apart. They may be too few, or the copies of their volumes may be
     * together.
     */
    OTHER;

    /**
     * Returns the cause for a database that {@linkplain Database#isAtRisk is at risk}.
     *
     * @param zones the names of the zones, in the order of {@link Database#zones}
     */
    public static RiskCause of(Database database, List<String> zones) {
        List<Member> members = database.members();
        if (database.dependencyFails()) {
            return NEEDED_DATABASE;
        }
        if (database.running() < members.size()) {
            return MEMBER_DOWN;
        }
        if (members.size() == 1) {
            return ONE_POD;
        }
        if (database.anyNode().result() == Result.FAIL
                && members.stream().map(Member::node).distinct().count() < members.size()) {
            return SAME_NODE;
        }
        boolean crowded =
                IntStream.range(0, zones.size())
                        .filter(zone -> database.zones().get(zone).result() == Result.FAIL)
                        .mapToObj(zones::get)
                        .anyMatch(zone ->
                                members.stream()
                                                .filter(member -> member.zone().equals(zone))
                                                .count()
                                        > 1);
        return crowded ? SAME_ZONE : OTHER;
    }
}
