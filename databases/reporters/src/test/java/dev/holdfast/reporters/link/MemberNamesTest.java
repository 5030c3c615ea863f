package dev.holdfast.reporters.link;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.reporters.Recorded;
import dev.holdfast.reporters.targets.Pod;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which address of a database means which member. */
final class MemberNamesTest {
    private static final Pod POD = Recorded.pod("kafka-0", "brokers", "10.0.0.1");
    private static final Pod SIX = Recorded.pod("kafka-1", "brokers", "fd00::1");

    private final Recorded database =
            new Recorded(
                    "shop",
                    List.of(
                            POD,
                            SIX,
                            Recorded.pod("kafka-2", "brokers", "10.0.0.9"),
                            Recorded.pod("kafka-3", "brokers", "10.0.0.9")));

    @ParameterizedTest
    @ValueSource(
            strings = {
                "10.0.0.1:9092",
                "kafka-0",
                "Kafka-0.brokers:9092",
                "kafka-0.brokers.shop",
                "kafka-0.brokers.shop.svc",
                "kafka-0.brokers.shop.svc.cluster.local.:9092",
                "kafka-0.shop.svc.cluster.local",
                "10-0-0-1.shop.pod.cluster.local"
            })
    void aNameThatKubernetesGivesIsTheMember(String name) {
        assertThat(database.podAt(name)).contains(POD);
    }

    @ParameterizedTest
    @ValueSource(strings = {"fd00::1", "[FD00:0:0:0:0:0:0:1]:9092", "fd00::1:6379"})
    void anAddressOfIpv6IsTheMemberHoweverItIsWritten(String name) {
        assertThat(database.podAt(name)).contains(SIX);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "kafka-00",
                "kafka-0.other",
                "kafka-0.other.shop.svc",
                "kafka-0.brokers.other.svc",
                "kafka-0.brokers.shop.svc.clusterset.local",
                "kafka-0.brokers.shop.example",
                "10.0.0.9"
            })
    void aNamesakeOrASharedAddressIsNoMember(String name) {
        assertThat(database.podAt(name)).isEmpty();
    }

    @Test
    void anOptionNamesAnotherDomain() {
        database.option("clusterDomain", "east.local");

        assertThat(database.podAt("kafka-0.brokers.shop.svc.east.local")).contains(POD);
        assertThat(database.podAt("kafka-0.brokers.shop.svc.cluster.local")).isEmpty();
    }
}
