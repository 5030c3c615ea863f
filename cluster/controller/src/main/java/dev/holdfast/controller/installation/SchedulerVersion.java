package dev.holdfast.controller.installation;

import dev.holdfast.controller.LeaderTask;
import dev.holdfast.kube.ApiErrors;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Schedulers.Mismatch;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whether the kube-scheduler of Holdfast's Deployment fits the cluster, by the tag of its image.
 * Kubernetes supports the API server's minor version and the one before.
 */
public final class SchedulerVersion implements LeaderTask {
    /** The cluster may be upgraded under a running Holdfast. */
    private static final Duration PERIOD = Duration.ofSeconds(30);

    private static final Pattern TAG = Pattern.compile("[^@]*:v?1\\.(\\d{1,4})[^/@]*(@.*)?");
    private static final Pattern VERSION = Pattern.compile("v?1\\.(\\d{1,4}).*");
    private static final Logger LOG = LoggerFactory.getLogger(SchedulerVersion.class);

    private final DeploymentObjects deployment;
    private long nextCheck = System.nanoTime();
    private volatile Optional<Mismatch> mismatch = Optional.empty();

    /** The caller closes the client. */
    public SchedulerVersion(KubernetesClient client, String namespace, String deployment) {
        this.deployment = new DeploymentObjects(client, namespace, deployment);
    }

    /** Empty while they fit, and where a version is not known. */
    public Optional<Mismatch> mismatch() {
        return mismatch;
    }

    @Override
    public void lead(ClusterView view) {
        standBy(view);
    }

    /** Every instance logs it: {@code kubectl logs} picks any. */
    @Override
    public void standBy(ClusterView view) {
        if (System.nanoTime() - nextCheck < 0) {
            return;
        }
        nextCheck = System.nanoTime() + PERIOD.toNanos();
        try {
            Optional<Mismatch> found =
                    deployment
                            .schedulerImage()
                            .flatMap(image -> compare(image, deployment.clusterVersion()));
            if (!found.equals(mismatch)) {
                found.ifPresent(each -> LOG.atWarn().log("{}", each.message()));
            }
            mismatch = found;
        } catch (KubernetesClientException e) {
            LOG.atDebug().log("cannot tell the version of kube-scheduler: {}", ApiErrors.of(e));
        }
    }

    static Optional<Mismatch> compare(String image, String clusterVersion) {
        Matcher scheduler = TAG.matcher(image);
        Matcher cluster = VERSION.matcher(clusterVersion);
        if (!scheduler.matches() || !cluster.matches()) {
            return Optional.empty();
        }
        int ours = Integer.parseInt(scheduler.group(1));
        int theirs = Integer.parseInt(cluster.group(1));
        return ours == theirs || ours == theirs - 1
                ? Optional.empty()
                : Optional.of(new Mismatch(ours, theirs));
    }
}
