package dev.holdfast.app.status;

import dev.holdfast.controller.installation.InstallationFacts;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Tells whether the leader that wrote the facts has been replaced by another version, which may
 * never write any.
 */
final class ImageRollout {
    private static final Pattern TAG = Pattern.compile("[^@]*:v?(\\d+\\.\\d+\\.\\d+)[^/@]*(@.*)?");

    /** A rollout is complete while its last old pod is still ending. */
    private static final Duration GRACE = Duration.ofSeconds(10);

    private ImageRollout() {}

    /**
     * Whether the Deployment has rolled out another version since the facts were written. Its tag
     * may be wrong, so later facts count in any case.
     */
    static boolean hasReplaced(Deployment deployment, InstallationFacts facts) {
        return version(deployment)
                        .filter(version ->
                                !facts.version().isEmpty()
                                        && !facts.version().split("-", -1)[0].equals(version))
                        .isPresent()
                && Stream.ofNullable(deployment.getStatus())
                        .flatMap(status -> status.getConditions().stream())
                        .filter(condition ->
                                "NewReplicaSetAvailable".equals(condition.getReason())
                                        && condition.getLastUpdateTime() != null)
                        .anyMatch(condition ->
                                facts.time()
                                        .isBefore(
                                                Instant.parse(condition.getLastUpdateTime())
                                                        .plus(GRACE)));
    }

    private static Optional<String> version(Deployment deployment) {
        Matcher image =
                TAG.matcher(
                        deployment
                                .getSpec()
                                .getTemplate()
                                .getSpec()
                                .getContainers()
                                .getFirst()
                                .getImage());
        return image.matches()
                ? Optional.of(image.group(1))
                : Optional.ofNullable(
                        deployment.getMetadata().getLabels().get("app.kubernetes.io/version"));
    }
}
