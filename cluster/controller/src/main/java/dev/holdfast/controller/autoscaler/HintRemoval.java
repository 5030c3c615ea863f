package dev.holdfast.controller.autoscaler;

import dev.holdfast.view.PodState;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Removes Holdfast's hints for autoscalers from all pods, once no leader can write them again. */
public final class HintRemoval {
    /** A pod may change between its read and its patch. */
    private static final int ROUNDS = 3;

    private static final Logger LOG = LoggerFactory.getLogger(HintRemoval.class);

    private HintRemoval() {}

    /**
     * Returns the {@code namespace/name} of the pods that keep their hints.
     *
     * @throws IOException if the pods cannot be listed
     */
    public static List<String> run(KubernetesClient client) throws IOException {
        HintedPods pods = new HintedPods(client);
        List<PodState> left = pods.marked(Optional.empty());
        for (int round = 0; round < ROUNDS && !left.isEmpty(); round++) {
            for (PodState pod : left) {
                try {
                    pods.mark(pod, Set.of());
                } catch (IOException e) {
                    LOG.atWarn()
                            .addKeyValue("pod", pod.key())
                            .log("could not remove the hints for autoscalers: {}", e.getMessage());
                }
            }
            left = pods.marked(Optional.empty());
        }
        return left.stream().map(PodState::key).toList();
    }
}
