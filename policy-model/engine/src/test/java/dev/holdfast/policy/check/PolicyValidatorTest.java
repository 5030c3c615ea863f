package dev.holdfast.policy.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.Domain;
import dev.holdfast.policy.Goal;
import dev.holdfast.policy.LabelSelector;
import dev.holdfast.policy.PolicySpec;
import dev.holdfast.policy.Role;
import dev.holdfast.policy.ServiceAccount;
import dev.holdfast.policy.document.Documents;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PolicyValidatorTest {
    /** Two zones, three racks: one line each is a role, and what is said of it. */
    private static final ClusterFacts TWO_ZONES = domains(Map.of("zone", 2, "node", 6));

    private static final ClusterFacts THREE_ZONES = domains(Map.of("zone", 3, "node", 9));

    private static List<String> findings(String spec, ClusterFacts facts) {
        DataPlacementPolicy policy = Documents.decoded(Documents.policy(spec));
        return PolicyValidator.validate(policy, facts).stream()
                .map(PolicyFinding::toString)
                .toList();
    }

    private static String role(String role) {
        return "{selector: {matchLabels: {app: db}}, roles: [{" + role + "}]}";
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    replication: {factor: 3}, survive: [{lose: {zone: 1}}] | HF6004 spec.roles[0].survive[0]: the role needs a majority of 3 copies, so no placement over 2 zones survives the loss of a zone
                    replication: {by: Any, factor: 3, rack: {domain: zone}}, survive: [{lose: {zone: 1}}] | HF6004 spec.roles[0].survive[0]: the role needs QUORUM of 3 copies, so no placement over 2 zones survives the loss of a zone
                    replication: {factor: 4}, survive: [{lose: {zone: 1}}] | HF6004 spec.roles[0].survive[0]: the role needs a majority of 4 copies, so no placement over 2 zones survives the loss of a zone
                    replication: {factor: 3}, quorum: {read: All, write: One}, survive: [{lose: {node: 1}}] | HF6004 spec.roles[0].survive[0]: the role needs all of 3 copies, so no placement over 6 nodes survives the loss of a node
                    replication: {factor: 3}, quorum: {read: One, write: One}, survive: [{lose: {zone: 2}}] | HF6004 spec.roles[0].survive[0]: the role needs one of 3 copies, so no placement over 2 zones survives the loss of 2 zones
                    replication: {factor: 3}, survive: [{lose: {zone: 1, node: 1}}] | HF6004 spec.roles[0].survive[0]: the role needs a majority of 3 copies, so no placement survives the loss of a zone and a node
                    replication: {factor: 2}, survive: [{lose: {zone: 1}}] | HF6005 spec.roles[0].survive[0]: with 2 copies a majority is both; set quorum One if one copy serves, or factor 1 if these are the copies of a volume
                    replication: {factor: 2} | HF6005 spec.roles[0].survive[0]: with 2 copies a majority is both; set quorum One if one copy serves, or factor 1 if these are the copies of a volume
                    replication: {factor: 6, erasure: {data: 4, parity: 2}}, survive: [{lose: {zone: 1}}] | HF6004 spec.roles[0].survive[0]: the role needs 4 of 6 copies, so no placement over 2 zones survives the loss of a zone
                    """)
    void aGoalThatNoPlacementCanHoldIsRefused(String role, String sentence) {
        assertThat(findings(role(role), TWO_ZONES))
                .filteredOn(finding -> finding.startsWith("HF6"))
                .singleElement()
                .asString()
                .startsWith(sentence);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    replication: {factor: 3}, survive: [{lose: {rack: 1}}] | HF6001 spec.roles[0].survive[0].lose.rack: domain rack is not declared; declared are zone, node. Add it to spec.domains with its node label
                    replication: {factor: 3}, spread: [{domain: rack}] | HF6001 spec.roles[0].spread[0].domain: domain rack is not declared; declared are zone, node. Add it to spec.domains with its node label
                    replication: {factor: 3, rack: {domain: rack}} | HF6001 spec.roles[0].replication.rack.domain: domain rack is not declared; declared are zone, node. Add it to spec.domains with its node label
                    replication: {factor: 3}, volume: {within: rack} | HF6001 spec.roles[0].volume.within: domain rack is not declared; declared are zone, node. Add it to spec.domains with its node label
                    replication: {factor: 3}, selector: {matchLabels: {spilo-role: master}} | HF6007 spec.roles[0].selector.matchLabels["spilo-role"]: spilo-role changes while pods run, for example at a failover; use a label that pods are created with
                    replication: {factor: 3}, selector: {matchExpressions: [{key: cnpg.io/instanceRole, operator: Exists}]} | HF6007 spec.roles[0].selector.matchExpressions[0].key: cnpg.io/instanceRole changes while pods run, for example at a failover; use a label that pods are created with
                    replication: {factor: 3}, selector: {matchLabels: {postgres-operator.crunchydata.com/role: x}} | HF6007 spec.roles[0].selector.matchLabels["postgres-operator.crunchydata.com/role"]: postgres-operator.crunchydata.com/role changes while pods run, for example at a failover; use a label that pods are created with
                    replication: {factor: 3}, selector: {matchLabels: {kubeblocks.io/role: x}} | HF6007 spec.roles[0].selector.matchLabels["kubeblocks.io/role"]: kubeblocks.io/role changes while pods run, for example at a failover; use a label that pods are created with
                    replication: {factor: 3, by: Labels, labels: [redis-role]} | HF6007 spec.roles[0].replication.labels[0]: redis-role changes while pods run, for example at a failover; use a label that pods are created with
                    replication: {factor: 3, by: Any, rack: {}, unitsPerMember: 2} | HF6008 spec.roles[0].replication.unitsPerMember: unitsPerMember does not go with by: Any, which counts members; remove it, or say by: All, Labels or Pattern
                    replication: {factor: 3, by: Any, rack: {}, nonVoting: {}} | HF6008 spec.roles[0].replication.nonVoting: nonVoting does not go with by: Any, which counts members; remove it, or say by: All, Labels or Pattern
                    replication: {factor: 3, by: Any, rack: {}, witness: {}} | HF6008 spec.roles[0].replication.witness: witness does not go with by: Any, which counts members; remove it, or say by: All, Labels or Pattern
                    replication: {factor: 3, by: Any, rack: {}, erasure: {data: 2, parity: 1}} | HF6008 spec.roles[0].replication.erasure: erasure does not go with by: Any, which counts members; remove it, or say by: All, Labels or Pattern
                    replication: {factor: 3}, members: {ordinals: "0-2,5-4"} | HF6009 spec.roles[0].members.ordinals: range 5-4 ends before it starts; turn it round
                    replication: {factor: 3}, quorum: {read: 4}, survive: [{lose: {node: 1}, keep: [Data]}] | HF6010 spec.roles[0].quorum.read: asks for 4 units of a replica group of 3; say 1 to 3
                    replication: {factor: 3}, quorum: {acks: 4}, survive: [{lose: {node: 1}, keep: [Data]}] | HF6010 spec.roles[0].quorum.acks: asks for 4 units of a replica group of 3; say 1 to 3
                    replication: {factor: 3, by: Pattern, pattern: 'a-(b'} | HF6011 spec.roles[0].replication.pattern: is not a regular expression in RE2 syntax: missing closing )
                    replication: {factor: 3, by: Pattern, pattern: 'a-(?:b)'} | HF6011 spec.roles[0].replication.pattern: captures nothing, so all members would be one replica group; put what names the group into parentheses
                    replication: {factor: 3, by: Pattern} | HF6012 spec.roles[0].replication.pattern: by: Pattern needs pattern
                    replication: {factor: 3, by: Labels} | HF6012 spec.roles[0].replication.labels: by: Labels needs labels
                    replication: {factor: 7, erasure: {data: 4, parity: 2}} | HF6013 spec.roles[0].replication.factor: is 7, but erasure data + parity is 6; make them equal
                    replication: {factor: 3, external: 3} | HF6013 spec.roles[0].replication.external: all 3 units would be outside this cluster; external must be less than factor
                    replication: {factor: 3}, selector: {matchLabels: {-a: b}} | HF6014 spec.roles[0].selector.matchLabels["-a"]: "-a" is no label's key
                    replication: {factor: 3}, selector: {matchLabels: {a: 'b c'}} | HF6014 spec.roles[0].selector.matchLabels["a"]: "b c" is no label's value
                    replication: {factor: 3}, selector: {matchExpressions: [{key: a, operator: In}]} | HF6014 spec.roles[0].selector.matchExpressions[0].values: In needs values
                    replication: {factor: 3}, selector: {matchExpressions: [{key: a, operator: Exists, values: [b]}]} | HF6014 spec.roles[0].selector.matchExpressions[0].values: Exists takes no values
                    replication: {factor: 5}, quorum: {read: 2} | HF7001 spec.roles[0].quorum: read 2 + write 3 is not more than 5 units, so reads may be stale; raise one of them; for a primary, set read: One and write as a number
                    """)
    void whatThePolicyAloneShowsIsSaid(String role, String finding) {
        assertThat(findings(role(role), ClusterFacts.NONE)).containsExactly(finding);
    }

    @Test
    void selectorsThatFillTheWebhooksOfAllAreRefused() {
        String requirement = "{key: app, operator: In, values: [" + "v".repeat(60) + "]}";
        String half = "{matchExpressions: [" + (requirement + ", ").repeat(40) + "]}";
        String role = "replication: {factor: 3}";

        assertThat(findings("{selector: " + half + ", roles: [{" + role + "}]}", TWO_ZONES))
                .isEmpty();
        assertThat(
                        findings(
                                "{selector: %s, roles: [{%s, initializers: %s}]}"
                                        .formatted(half, role, half),
                                TWO_ZONES))
                .singleElement()
                .asString()
                .startsWith(
                        "HF6014 spec.selector: the selector and the initializers of the roles have"
                                + " 5040 characters, and at most 4096 are allowed");
    }

    @Test
    void keepSurviveWithoutSlackIsWarned() {
        String role =
                "replication: {factor: %d}, survive: [{lose: {zone: 1}}], disruption: {keep: Survive}";
        assertThat(findings(role(role.formatted(3)), THREE_ZONES))
                .singleElement()
                .asString()
                .startsWith(
                        "HF7004 spec.roles[0].disruption.keep: keep: Survive allows no eviction: no"
                                + " placement of 3 survives an eviction and a zone");
        assertThat(findings(role(role.formatted(7)), THREE_ZONES)).isEmpty();
    }

    @Test
    void threeZonesAndNoGoalThatNamesZoneIsWarned() {
        assertThat(findings(role("replication: {factor: 3}"), THREE_ZONES))
                .containsExactly(
                        "HF7003 spec.roles[0].survive: there are 3 zones, but no goal requires the database to survive the loss of a zone; add {lose: {zone: 1}}");
        assertThat(findings(role("replication: {factor: 3}"), TWO_ZONES)).isEmpty();
    }

    @Test
    void withinWiderThanADomainToSurviveIsWarned() {
        String domains =
                "domains: [{name: region, key: r}, {name: zone, key: z}], selector: {matchLabels: {app: db}}, roles: [{replication:"
                        + " {factor: 3}, survive: [{lose: {zone: 1}}], volume: {within: %s}}]";
        assertThat(findings("{" + domains.formatted("region") + "}", ClusterFacts.NONE))
                .containsExactly(
                        "HF7005 spec.roles[0].volume.within: region is wider than zone, whose loss is"
                                + " to be survived: one zone may hold copies of several members; use"
                                + " within: zone");
        assertThat(findings("{" + domains.formatted("zone") + "}", ClusterFacts.NONE)).isEmpty();
    }

    @Test
    void nodesWithoutLabelsAreCounted() {
        ClusterFacts facts =
                new ClusterFacts(Map.of(), Map.of("zone", 2), List.of(), Map.of(), Map.of());
        assertThat(findings(role("replication: {factor: 3}"), facts))
                .containsExactly(
                        "HF7006 spec.domains[0]: 2 nodes have no label topology.kubernetes.io/zone: no"
                                + " member may run there; label them or set onMissing: Alone");
        String alone =
                "{selector: {matchLabels: {app: db}}, domains: [{name: zone, key: z, onMissing: Alone}], roles: [{replication: {factor: 3}}]}";
        assertThat(findings(alone, facts)).isEmpty();
    }

    @Test
    void aNodeWithoutTheLabelMayBeTheThirdZoneAndIsNotRefused() {
        ClusterFacts facts =
                new ClusterFacts(
                        Map.of("zone", 2), Map.of("zone", 1), List.of(), Map.of(), Map.of());
        assertThat(findings(role("replication: {factor: 3}, survive: [{lose: {zone: 1}}]"), facts))
                .singleElement()
                .asString()
                .startsWith("HF7006");
    }

    private static ClusterFacts ownedBy(ClusterFacts.Owner... owners) {
        return new ClusterFacts(
                Map.of(), Map.of(), List.of(), Map.of("members", List.of(owners)), Map.of());
    }

    @Test
    void aSizeThatDiffersFromTheOwnersIsWarned() {
        ClusterFacts five = ownedBy(new ClusterFacts.Owner("StatefulSet", "db", 5));
        assertThat(findings(role("replication: {by: All, factor: 3}"), five))
                .containsExactly(
                        "HF7007 spec.roles[0].replication.factor: factor is 3, but the owner's 5"
                                + " replicas give 5; make them equal, or, if any 3 of them may hold a piece of data,"
                                + " set by: Any");
        assertThat(findings(role("replication: {factor: 3, by: Any, rack: {}}"), five)).isEmpty();
        ClusterFacts stopped = ownedBy(new ClusterFacts.Owner("StatefulSet", "db", 0));
        assertThat(findings(role("replication: {by: All, factor: 3}"), stopped)).isEmpty();
        assertThat(findings(role("replication: {factor: 7, by: Any, rack: {}}"), five))
                .singleElement()
                .asString()
                .startsWith("HF7007");
        assertThat(
                        findings(
                                role(
                                        "replication: {factor: 10, unitsPerMember: 2, erasure: {data: 6, parity: 4}}"),
                                five))
                .isEmpty();
    }

    @Test
    void ordinalsAreRefusedForOtherOwnersThanOneStatefulSet() {
        String role = role("replication: {by: All, factor: 3}, members: {ordinals: 0-2}");
        assertThat(findings(role, ownedBy(new ClusterFacts.Owner("StatefulSet", "db", 5))))
                .isEmpty();
        assertThat(findings(role, ownedBy(new ClusterFacts.Owner("Deployment", "web", 3))))
                .containsExactly(
                        "HF6009 spec.roles[0].members.ordinals: pods of Deployment web have no ordinals"
                                + " that stay; select them by a label");
        assertThat(
                        findings(
                                role,
                                ownedBy(
                                        new ClusterFacts.Owner("StatefulSet", "a", 3),
                                        new ClusterFacts.Owner("StatefulSet", "b", 3))))
                .singleElement()
                .asString()
                .startsWith("HF6009");
    }

    @Test
    void aRequiredSpreadWithoutRoomIsWarned() {
        assertThat(
                        findings(
                                role(
                                        "replication: {factor: 5}, survive: [{lose: {zone: 1}}], spread: [{domain: zone}]"),
                                THREE_ZONES))
                .containsExactly(
                        "HF7008 spec.roles[0].spread[0]: 5 members do not fit into 3 values of zone with"
                                + " at most 1 each; raise max or use mode: Preferred");
    }

    private static ClusterFacts.OtherPolicy other(String key, LabelSelector selector) {
        return new ClusterFacts.OtherPolicy(key, selector, new ClusterFacts.Shown.Nothing());
    }

    private static ClusterFacts beside(ClusterFacts.OtherPolicy... others) {
        return new ClusterFacts(Map.of(), Map.of(), List.of(others), Map.of(), Map.of());
    }

    @Test
    void selectorsThatAPodMustMatchTogetherAreRefusedAndThoseThatOneMayAreWarned() {
        String spec = "{selector: {matchLabels: {app: db}}, roles: [{replication: {factor: 3}}]}";
        LabelSelector disjoint = new LabelSelector(Map.of("app", "web"), List.of());
        LabelSelector unrelated = new LabelSelector(Map.of("tier", "data"), List.of());
        assertThat(
                        findings(
                                spec,
                                beside(
                                        other("default/p", unrelated),
                                        other("default/web", disjoint),
                                        other("default/wide", unrelated))))
                .containsExactly(
                        "HF7009 spec.selector: a pod could match this policy and default/wide; if one"
                                + " may, add a label to one selector that tells their pods apart");
        assertThat(findings(spec, beside(other("default/all", LabelSelector.EVERYTHING))))
                .containsExactly(
                        "HF6006 spec.selector: every pod of one of this policy and default/all matches"
                                + " the other; add a label to one selector that tells their pods apart,"
                                + " or make them one policy with two roles");
    }

    @Test
    void podsShowWhetherSelectorsOverlap() {
        String spec = "{selector: {matchLabels: {app: db}}, roles: [{replication: {factor: 3}}]}";
        LabelSelector unrelated = new LabelSelector(Map.of("tier", "data"), List.of());
        assertThat(
                        findings(
                                spec,
                                beside(
                                        new ClusterFacts.OtherPolicy(
                                                "default/wide",
                                                unrelated,
                                                new ClusterFacts.Shown.Both("db-0")))))
                .singleElement()
                .asString()
                .startsWith("HF6006 spec.selector: pod db-0 matches this policy and default/wide");
        assertThat(
                        findings(
                                spec,
                                beside(
                                        new ClusterFacts.OtherPolicy(
                                                "default/wide",
                                                unrelated,
                                                new ClusterFacts.Shown.Apart()))))
                .isEmpty();
    }

    @Test
    void aClaimTemplateThatNoPodMountsIsWarned() {
        ClusterFacts facts =
                new ClusterFacts(
                        Map.of(),
                        Map.of(),
                        List.of(),
                        Map.of(),
                        Map.of("members", Set.of("data", "wal")));
        String role = "replication: {factor: 3}, volume: {claims: [%s]}";
        assertThat(findings(role(role.formatted("data")), facts)).isEmpty();
        assertThat(findings(role(role.formatted("dat")), facts))
                .singleElement()
                .asString()
                .startsWith("HF7010 spec.roles[0].volume.claims");
    }

    @Test
    void recordsMadeByHandAreCheckedAsWell() {
        Role role =
                Documents.decoded(Documents.policy(role("replication: {factor: 3}")))
                        .spec()
                        .roles()
                        .getFirst();
        Role nothing =
                new Role(
                        "members",
                        role.selector(),
                        role.members(),
                        role.initializers(),
                        role.replication(),
                        role.quorum(),
                        List.of(new Goal(Map.of("node", 0), List.of(), Optional.empty())),
                        List.of(),
                        role.volume(),
                        role.dataLocality(),
                        role.disruption(),
                        role.overrides(),
                        role.uncertain(),
                        role.reports(),
                        role.enforcement(),
                        role.converge());
        PolicySpec spec =
                new PolicySpec(
                        PolicySpec.Enforcement.Warn,
                        "10m",
                        LabelSelector.EVERYTHING,
                        List.of(Domain.NODE, Domain.ZONE, Domain.ZONE),
                        List.of(role, nothing),
                        false,
                        List.of(new ServiceAccount(Optional.of("kube-system"), "node-controller")),
                        Optional.empty(),
                        Optional.empty());
        assertThat(
                        PolicyValidator.validate(
                                        new DataPlacementPolicy("ns", "p", 0, spec),
                                        ClusterFacts.NONE)
                                .stream()
                                .map(finding -> finding.code() + " " + finding.path()))
                .containsExactly(
                        "HF6015 spec.domains[0]",
                        "HF6002 spec.domains[2].name",
                        "HF6003 spec.roles[1].survive[0].lose.node",
                        "HF6002 spec.roles[1].name",
                        "HF7013 spec.selector",
                        "HF6030 spec.operators[0]");
    }

    /** file | zones | codes that are found; the texts are in the files' first lines. */
    @ParameterizedTest(name = "{0} over {1} zones: {2}")
    @CsvSource(
            delimiter = '|',
            nullValues = "none",
            textBlock =
                    """
                    cassandra-three-racks  | 3 | none
                    cassandra-three-racks  | 2 | HF6004
                    elasticsearch-hot-tier | 3 | none
                    elasticsearch-hot-tier | 2 | HF6004
                    kafka-kraft            | 3 | none
                    postgresql-cnpg        | 3 | none
                    postgresql-cnpg        | 2 | HF6004
                    mongodb-sharded        | 3 | none
                    mongodb-sharded        | 2 | HF6004
                    minio-4-2              | 3 | none
                    minio-4-2              | 2 | HF6004
                    db-cassandra           | 3 | none
                    db-scylladb            | 3 | none
                    db-elasticsearch       | 3 | none
                    db-opensearch          | 3 | none
                    db-solr                | 3 | HF7003
                    db-kafka               | 3 | none
                    db-postgresql          | 3 | none
                    db-cockroachdb         | 3 | none
                    db-tidb                | 3 | none
                    db-mongodb             | 3 | none
                    db-vitess              | 3 | none
                    db-minio               | 4 | none
                    db-minio               | 3 | HF6004
                    db-ceph                | 3 | HF7003
                    db-hdfs                | 3 | HF7003
                    db-couchbase           | 3 | none
                    db-redis-cluster       | 3 | none
                    db-clickhouse          | 3 | none
                    db-etcd                | 3 | none
                    db-etcd                | 2 | HF6004
                    """)
    void thePoliciesOfTheReferenceGetTheVerdictThatTheirTextSays(
            String file, int zones, @org.jspecify.annotations.Nullable String codes) {
        DataPlacementPolicy policy = Documents.decoded(Documents.file(file));
        ClusterFacts facts = domains(Map.of("zone", zones, "node", 3 * zones));
        Set<String> found =
                PolicyValidator.validate(policy, facts).stream()
                        .map(PolicyFinding::code)
                        .collect(Collectors.toSet());
        assertThat(found)
                .isEqualTo(codes == null ? Set.of() : new HashSet<>(List.of(codes.split(" "))));
    }

    @Test
    void everyPolicyOfTheReferenceSelectsSomePod() {
        List<DataPlacementPolicy> all = new ArrayList<>();
        Documents.files().forEach(file -> all.add(Documents.decoded(Documents.file(file))));
        assertThat(all).hasSize(24);
        assertThat(all)
                .allSatisfy(policy ->
                        assertThat(
                                        SelectorOverlap.possible(
                                                policy.spec().selector(), policy.spec().selector()))
                                .isTrue());
    }

    private static ClusterFacts domains(Map<String, Integer> values) {
        return new ClusterFacts(values, Map.of(), List.of(), Map.of(), Map.of());
    }
}
