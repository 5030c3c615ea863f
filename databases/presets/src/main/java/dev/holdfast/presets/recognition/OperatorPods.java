package dev.holdfast.presets.recognition;

import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** The pods of the Deployments that run an operator's image. */
public record OperatorPods(List<PodState> pods) {
    /** It looks at each pod of a view once, however often it is asked. */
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
