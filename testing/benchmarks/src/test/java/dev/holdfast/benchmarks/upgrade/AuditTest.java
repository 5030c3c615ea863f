package dev.holdfast.benchmarks.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The audit finds what it looks for. Each member has a node of its own name. */
final class AuditTest {
    private static final List<Member> MEMBERS =
            Stream.of("a1", "a2", "b1", "c1")
                    .map(name -> new Member(name, "ring", name.substring(0, 1), name))
                    .toList();

    private final List<Event> history = new ArrayList<>();

    AuditTest() {
        for (Member member : MEMBERS) {
            history.add(pod(0, member.name(), true));
            history.add(node(0, member.name(), true, "old"));
        }
    }

    private static Event pod(long revision, String name, boolean ready) {
        return new Event.OfPod(revision, name, name, ready);
    }

    private static Event node(long revision, String name, boolean ready, String boot) {
        return new Event.OfNode(revision, name, name.substring(0, 1), ready, false, boot);
    }

    /** All nodes have restarted at the end. */
    private Audit audit(Event... events) {
        history.addAll(List.of(events));
        MEMBERS.forEach(member -> history.add(node(100, member.name(), true, "new")));
        return Audit.of(MEMBERS, history);
    }

    @Test
    void aWholeRackMayBeDown() {
        Audit audit =
                audit(
                        pod(1, "a1", false),
                        pod(2, "a2", false),
                        pod(3, "a1", true),
                        pod(4, "a2", true));

        assertThat(audit).isEqualTo(new Audit(List.of(), 0, 2));
    }

    @Test
    void oneMomentWithTwoRacksDownIsFound() {
        Audit audit =
                audit(
                        pod(1, "a1", false),
                        pod(2, "b1", false),
                        pod(3, "a1", true),
                        pod(4, "b1", true));

        assertThat(audit.faults()).containsExactly("no quorum at revision 2, without [a1, b1]");
    }

    @Test
    void aReadyPodOnAStoppedNodeIsDownEvenIfThatWatchIsLate() {
        Audit audit = audit(pod(1, "a1", false), pod(3, "a1", true), node(2, "b1", false, "old"));

        assertThat(audit.faults()).containsExactly("no quorum at revision 2, without [a1, b1]");
    }

    @Test
    void eachNodeMustRestartOnce() {
        assertThat(Audit.of(MEMBERS, history).faults()).contains("c1 restarted 0 times");
        assertThat(audit(node(1, "a1", true, "other")).faults())
                .containsExactly("a1 restarted 2 times");
    }

    @Test
    void aMemberMustComeBackInItsZone() {
        assertThat(audit(new Event.OfPod(1, "a1", "b1", true), pod(2, "c1", false)).faults())
                .containsExactly("a1 is not back in zone a", "c1 is not back in zone c");
    }
}
