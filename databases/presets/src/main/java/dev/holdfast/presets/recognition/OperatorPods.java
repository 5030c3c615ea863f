package dev.holdfast.presets.recognition;

import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A failover may need a database's operator, so Holdfast must know where the operator runs. This
 * record has the pods of the Deployments that run an operator's image.
 */
public record OperatorPods(List<PodState> pods) {
    /**
     * Returns the pods whose image matches a regular expression. The result is cached with the
     * view, so each pod is looked at once.
     */
    public static List<PodState> of(ClusterView view, String image) {
        return view.shared(
                        OperatorPods.class,
                        List.of(OperatorPods.class, image),
                        () -> {
                            Pattern pattern = Recognition.imagePattern(image);
                            List<PodState> pods = new ArrayList<>();
                            view.forEachPod(pod -> {
                                if (Workload.isOfDeployment(pod)
                                        && pod.software().containers().stream()
                                                .anyMatch(container ->
                                                        pattern.matcher(container.repository())
                                                                .find())) {
                                    pods.add(pod);
                                }
                            });
                            return new OperatorPods(pods);
                        })
                .pods;
    }
}
