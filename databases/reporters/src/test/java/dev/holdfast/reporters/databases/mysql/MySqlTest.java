package dev.holdfast.reporters.databases.mysql;

import static dev.holdfast.policy.PolicyStatus.Result.FAIL;
import static dev.holdfast.policy.PolicyStatus.Result.HOLD;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.reporters.Recorded;
import dev.holdfast.reporters.databases.lag.Replies;
import dev.holdfast.reporters.real.Asked;
import dev.holdfast.reporters.real.Layout;
import dev.holdfast.reporters.targets.DatabaseAccess;
import java.net.ConnectException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Servers are stood in for by their rows. {@link MySqlServersIT} has the real ones. */
final class MySqlTest {
    private static final Layout LAYOUT = Layout.of("127.0.0", "db-0@a1", "db-1@b1", "db-2@c1");
    private static final List<String> PODS = List.of("db-0", "db-1", "db-2");

    /** Settings and counters of the servers that answer. */
    private final Map<String, Map<String, String>> variables = new HashMap<>();

    /** The state of each member of a group, as all see it. */
    private final Map<String, String> states = new TreeMap<>();

    private final Map<String, String> queued = new HashMap<>();

    /** Each is a pod and a statement that finds a row there. */
    private final Set<String> found = new HashSet<>();

    private Asked ask() {
        MySqlSession.Opener opener =
                (_, pod) -> {
                    if (!variables.containsKey(pod.name())) {
                        throw new ConnectException();
                    }
                    return statement -> rows(pod.name(), statement);
                };
        Recorded database =
                new Recorded(Layout.NAMESPACE, LAYOUT.target("", "", DatabaseAccess.PLAIN).pods());
        return new Asked(LAYOUT, database.report(new MySql(opener, Replies.AT_ONCE)));
    }

    private List<List<String>> rows(String pod, String statement) {
        return switch (statement) {
            case GroupReplication.MEMBERS ->
                    states.entrySet().stream()
                            .map(it ->
                                    List.of(
                                            it.getKey(),
                                            it.getKey(),
                                            it.getValue(),
                                            it.getKey().equals("db-0") ? "PRIMARY" : "SECONDARY",
                                            "9.6.0"))
                            .toList();
            case GroupReplication.SOURCES, GroupReplication.READ_LOCKS ->
                    found.contains(pod + statement) ? List.of(List.of("one")) : List.of();
            case GroupReplication.PROGRESS -> List.of(List.of("10", queued.getOrDefault(pod, "0")));
            default ->
                    variables.getOrDefault(pod, Map.of()).entrySet().stream()
                            .filter(it -> statement.contains("'" + it.getKey() + "'"))
                            .map(it -> List.of(it.getKey(), it.getValue()))
                            .toList();
        };
    }

    private void set(String pods, String... pairs) {
        for (String pod : PODS) {
            for (int i = 0; pod.matches(pods) && i < pairs.length; i += 2) {
                variables.computeIfAbsent(pod, _ -> new HashMap<>()).put(pairs[i], pairs[i + 1]);
            }
        }
    }

    private void group() {
        set(".*", "group_replication_group_name", "g", "group_replication_member_weight", "50");
        for (String pod : PODS) {
            set(pod, "server_uuid", pod);
            states.put(pod, "ONLINE");
        }
    }

    private void galera() {
        set(
                ".*",
                "wsrep_provider_options",
                "pc.weight = 1;",
                "wsrep_cluster_status",
                "Primary",
                "wsrep_cluster_size",
                "3",
                "wsrep_cluster_weight",
                "3");
        set(".*", "wsrep_local_state", "4", "wsrep_ready", "ON", "wsrep_last_committed", "10");
    }

    @Test
    void aGroupOfThreeSparesOne() {
        group();

        assertThat(ask().member("db-0").leader()).contains(true);
        assertThat(ask().without("a1").drain()).contains(HOLD);
        assertThat(ask().placed("db-1@a2").without("a").writes()).isEqualTo(FAIL);
    }

    @Test
    void anUnreachableMemberStillCountsForTheMajority() {
        group();
        variables.remove("db-2");
        states.put("db-2", "UNREACHABLE");

        assertThat(ask().without("b1").drain()).contains(FAIL);
    }

    @Test
    void thePrimaryStaysWhileTheNextInLineAppliesNothing() {
        group();
        queued.put("db-1", "5000");

        assertThat(ask().member("db-2").because()).contains("is elected only after db-1");
        assertThat(ask().without("a1").drain()).contains(FAIL);
    }

    @Test
    void galeraCountsWeights() {
        galera();
        assertThat(ask().without("a1").drain()).contains(HOLD);

        set("db-0", "wsrep_provider_options", "pc.weight = 3;");
        set(".*", "wsrep_cluster_weight", "5");
        assertThat(ask().without("a").writes()).isEqualTo(FAIL);
        assertThat(ask().without("b").writes()).isEqualTo(HOLD);
    }

    @Test
    void aNodeOutsideThePrimaryComponentGivesNoVote() {
        galera();
        set("db-2", "wsrep_cluster_status", "non-Primary");
        set("db-[01]", "wsrep_cluster_size", "2", "wsrep_cluster_weight", "2");

        assertThat(ask().member("db-2").silent()).contains(true);
        assertThat(ask().without("a").writes()).isEqualTo(FAIL);
    }

    @Test
    void twoPrimaryComponentsAreAFailure() {
        galera();
        set("db-2", "wsrep_cluster_conf_id", "9");

        assertThat(ask().report().failure())
                .contains("the pods are in different primary components");
    }

    @Test
    void otherReplicationIsNotJudged() {
        set(".*", "read_only", "OFF");

        assertThat(ask().report().failure().orElseThrow())
                .contains("neither group replication nor Galera");
    }

    @Test
    void aPrimaryThatAppliesNothingIsNotReplacedAndTakesNoWrites() {
        group();
        queued.put("db-0", "7");

        assertThat(ask().without("c1").writes()).isEqualTo(FAIL);
        assertThat(ask().member("db-1").because())
                .contains("is not elected while the primary is in the group");
    }

    @Test
    void aPrimaryThatIsReadOnlyOrRefusesClientsTakesNoWrites() {
        group();
        set("db-0", "read_only", "ON");
        assertThat(ask().without("c1").writes()).isEqualTo(FAIL);

        variables.remove("db-0");
        assertThat(ask().member("db-1").electable()).contains(false);
    }

    @Test
    void aGaleraWhoseNodesAreAllReadOnlyIsAHealthyStandby() {
        galera();
        set("db-[12]", "read_only", "ON");
        assertThat(ask().without("a1").drain()).contains(FAIL);
        set("db-0", "read_only", "ON");
        assertThat(ask().without("a1").drain()).contains(HOLD);
        assertThat(ask().toString()).contains("standby cluster");
    }

    @Test
    void aReadOnlyGroupThatFollowsASourceIsAHealthyStandby() {
        group();
        set(".*", "read_only", "ON");
        found.add("db-0" + GroupReplication.SOURCES);
        assertThat(ask().without("a1").drain()).contains(HOLD);
        assertThat(ask().toString()).contains("standby cluster");
    }

    @Test
    void thePrimaryStaysWhileABackupLocksTheNextInLine() {
        group();
        found.add("db-1" + GroupReplication.READ_LOCKS);
        assertThat(ask().without("a1").drain()).contains(FAIL);
    }

    @Test
    void flowControlThatLastsStopsAllWrites() {
        galera();
        set(".*", "wsrep_flow_control_active", "true");
        assertThat(ask().without("a").writes()).isEqualTo(FAIL);
        assertThat(ask().without("a1").drain()).contains(FAIL);
    }

    @Test
    void nodesInPerconasMaintenanceModeServeNobody() {
        galera();
        set("db-1", "pxc_maint_mode", "MAINTENANCE");
        set("db-2", "pxc_maint_mode", "DISABLED");
        assertThat(ask().without("a1").drain()).contains(HOLD);
        set("db-2", "pxc_maint_mode", "MAINTENANCE");
        assertThat(ask().without("a1").drain()).contains(FAIL);
    }

    @Test
    void readOnlyNodesWhoseWriterIsAwayAreNoStandby() {
        galera();
        set("db-[12]", "read_only", "ON");
        set("db-0", "wsrep_cluster_status", "non-Primary");
        assertThat(ask().toString()).doesNotContain("standby cluster");
    }
}
