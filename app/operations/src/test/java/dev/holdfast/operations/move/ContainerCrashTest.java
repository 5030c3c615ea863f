package dev.holdfast.operations.move;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which statuses of a pod show a crash. */
final class ContainerCrashTest {
    private static Optional<ContainerCrash> in(String status) {
        return ContainerCrash.in(
                new KubernetesSerialization().unmarshal("---\n" + status, PodStatus.class));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    containerStatuses: [{name: metrics, ready: true}, {name: db, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 2, reason: Error}}}] | CrashLoopBackOff | 2 | Error
                    containerStatuses: [{name: db, state: {terminated: {exitCode: 137, reason: OOMKilled}}, lastState: {terminated: {exitCode: 1}}}] | Terminated | 137 | OOMKilled
                    containerStatuses: [{name: db, state: {running: {}}, lastState: {terminated: {exitCode: 1, reason: Error}}}] | Running | 1 | Error
                    containerStatuses: [{name: db, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 0, reason: Completed}}}] | CrashLoopBackOff | 0 | Completed
                    initContainerStatuses: [{name: db, state: {terminated: {exitCode: 1, reason: Error}}}] | Terminated | 1 | Error
                    """)
    void namesTheContainerItsStateAndItsLastExit(
            String status, String state, int exitCode, String reason) {
        assertThat(in(status)).contains(new ContainerCrash("db", state, exitCode, reason));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "phase: Pending",
                "containerStatuses: [{name: db, state: {waiting: {reason: ContainerCreating}}}]",
                "containerStatuses: [{name: db, state: {running: {}}, lastState: {}}]",
                "containerStatuses: [{name: db, ready: true, lastState: {terminated: {exitCode: 1}}}]",
                "initContainerStatuses: [{name: db, state: {terminated: {exitCode: 0}}, lastState: {terminated: {exitCode: 1}}}]"
            })
    void aPodThatStartsOrHasRecoveredHasNoCrash(String status) {
        assertThat(in(status)).isEmpty();
    }
}
