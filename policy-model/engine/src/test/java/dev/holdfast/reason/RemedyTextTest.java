package dev.holdfast.reason;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RemedyTextTest {
    @Test
    void aStoredPolicyGetsACommandAndAFileDoesNot() {
        Remedy.PolicyRole stored = new Remedy.PolicyRole("db", Optional.of("pay"), 1);

        assertThat(new Remedy.RaiseFactor(stored, 5).text())
                .endsWith(
                        "kubectl patch dpp pay -n db --type=json -p '[{\"op\":\"add\",\"path\":\"/spec/roles/1/replication/factor\",\"value\":5}]'");
        assertThat(
                        new Remedy.RaiseFactor(new Remedy.PolicyRole("db", Optional.empty(), 1), 5)
                                .command())
                .isEmpty();
    }

    @Test
    void theLastParkedMemberTakesTheAnnotationAway() {
        assertThat(new Remedy.ParkOnly("db", "pay", List.of(), List.of("pay-1")).text())
                .isEqualTo(
                        "let pay-1 run: kubectl annotate statefulset pay -n db --overwrite holdfast.dev/parked- --field-manager=holdfast-user");
        assertThat(new Remedy.ParkOnly("db", "pay", List.of(0, 3), List.of("pay-1")).text())
                .endsWith(" holdfast.dev/parked=0,3 --field-manager=holdfast-user");
    }

    @Test
    void aNameFromADumpStaysOneWordInACommand() {
        assertThat(new Remedy.Uncordon("it's $(a) b").text())
                .endsWith(": kubectl uncordon 'it'\\''s $(a) b'");
        assertThat(ShellCommand.of("echo", "")).isEqualTo("echo ''");
    }

    @Test
    void manyMembersAreCounted() {
        assertThat(new Remedy.WaitForMembers(List.of("a", "b", "c")).text())
                .isEqualTo("wait until a, b and c are back");
        assertThat(new Remedy.WaitForMembers(List.of("a", "b", "c", "d", "e", "f", "g")).text())
                .isEqualTo("wait until a, b, c, d, e and 2 more are back");
    }
}
