package dev.holdfast.operations.move;

import dev.holdfast.dryrun.PodName;
import dev.holdfast.reason.ShellCommand;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStateWaiting;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.PodStatus;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A container that has ended, and has not become ready since. A member that starts empty often
 * crashes until somebody tells its database about it, and only its log says so.
 *
 * @param state {@code Running}, {@code Terminated}, or why it waits, such as {@code
 *     CrashLoopBackOff}
 * @param exitCode of its last run
 * @param reason Kubernetes' word for the end of that run, such as {@code OOMKilled}; may be empty
 */
public record ContainerCrash(String container, String state, int exitCode, String reason) {
    /** Returns the first container of a pod that has crashed. Init containers come first. */
    static Optional<ContainerCrash> in(@Nullable PodStatus pod) {
        if (pod == null) {
            return Optional.empty();
        }
        // An init container ends with 0 when it is done. A database that does so is restarted.
        Stream<ContainerCrash> ofInit =
                pod.getInitContainerStatuses().stream()
                        .flatMap(status -> of(status).stream())
                        .filter(crash -> crash.exitCode != 0);
        return Stream.concat(
                        ofInit,
                        pod.getContainerStatuses().stream().flatMap(status -> of(status).stream()))
                .findFirst();
    }

    private static Optional<ContainerCrash> of(ContainerStatus status) {
        if (Boolean.TRUE.equals(status.getReady())) {
            return Optional.empty();
        }
        Optional<ContainerState> now = Optional.ofNullable(status.getState());
        Optional<ContainerStateTerminated> ended = now.map(ContainerState::getTerminated);
        String state =
                now.map(ContainerState::getWaiting)
                        .map(ContainerStateWaiting::getReason)
                        .orElse(ended.isPresent() ? "Terminated" : "Running");
        return ended.or(() ->
                        Optional.ofNullable(status.getLastState())
                                .map(ContainerState::getTerminated))
                .map(run ->
                        new ContainerCrash(
                                status.getName(),
                                state,
                                Optional.ofNullable(run.getExitCode()).orElse(0),
                                Optional.ofNullable(run.getReason()).orElse("")));
    }

    /** Says what has happened, and ends with the command that shows the log of the crashed run. */
    String text(PodName pod) {
        return "Container %s of %s has crashed with exit code %d%s, and its state is now %s. To see why: %s --previous"
                .formatted(
                        container,
                        pod.name(),
                        exitCode,
                        reason.isEmpty() ? "" : " (" + reason + ")",
                        state,
                        ShellCommand.of(
                                "kubectl",
                                "logs",
                                pod.name(),
                                "-n",
                                pod.namespace(),
                                "-c",
                                container));
    }
}
