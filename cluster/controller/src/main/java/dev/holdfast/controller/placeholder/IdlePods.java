package dev.holdfast.controller.placeholder;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.ProbeBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.scheduling.v1.PriorityClass;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Map;

/**
 * Builds pods that exist only for the scheduler to look at. They pass the Pod Security Standard
 * "restricted".
 */
public final class IdlePods {
    /** A pod that got a node ends by itself, in case no leader is there to delete it. */
    private static final long MOST_SECONDS_ON_A_NODE = 60;

    private static final long NOBODY = 65535;

    private IdlePods() {}

    /** Whether the cluster chooses the user of a pod and refuses any other, as OpenShift does. */
    public static boolean choosesUser(KubernetesClient client) {
        return client.hasApiGroup("security.openshift.io", true);
    }

    /**
     * Returns a pod without a name.
     *
     * @param priority also owns the pod, so that the pod goes with the installation
     * @param withoutUser what {@link #choosesUser} says
     */
    public static PodBuilder builder(
            PriorityClass priority, Container container, boolean withoutUser) {
        return new PodBuilder()
                .withNewMetadata()
                .addToAnnotations("cluster-autoscaler.kubernetes.io/safe-to-evict", "true")
                .addNewOwnerReference()
                .withApiVersion(priority.getApiVersion())
                .withKind(priority.getKind())
                .withName(priority.getMetadata().getName())
                .withUid(priority.getMetadata().getUid())
                .endOwnerReference()
                .endMetadata()
                .withNewSpec()
                .withPriorityClassName(priority.getMetadata().getName())
                .withContainers(container)
                .withRestartPolicy("Never")
                .withActiveDeadlineSeconds(MOST_SECONDS_ON_A_NODE)
                .withTerminationGracePeriodSeconds(0L)
                .withAutomountServiceAccountToken(false)
                .withEnableServiceLinks(false)
                .withNewSecurityContext()
                .withRunAsNonRoot(true)
                .withRunAsUser(withoutUser ? null : NOBODY)
                .withNewSeccompProfile()
                .withType("RuntimeDefault")
                .endSeccompProfile()
                .endSecurityContext()
                .endSpec();
    }

    /** Returns the container of such a pod. */
    public static ContainerBuilder container(
            String name,
            String image,
            Map<String, Quantity> requests,
            Map<String, Quantity> limits) {
        // AKS Automatic asks for probes. The pod ends before the first one.
        Probe never =
                new ProbeBuilder()
                        .withNewTcpSocket()
                        .withPort(new IntOrString(1))
                        .endTcpSocket()
                        .withInitialDelaySeconds(2 * (int) MOST_SECONDS_ON_A_NODE)
                        .build();
        return new ContainerBuilder()
                .withName(name)
                .withLivenessProbe(never)
                .withReadinessProbe(never)
                .withImage(image)
                .withNewResources()
                .withRequests(requests)
                .withLimits(limits)
                .endResources()
                .withNewSecurityContext()
                .withAllowPrivilegeEscalation(false)
                .withReadOnlyRootFilesystem(true)
                .withNewCapabilities()
                .withDrop("ALL")
                .endCapabilities()
                .endSecurityContext();
    }
}
