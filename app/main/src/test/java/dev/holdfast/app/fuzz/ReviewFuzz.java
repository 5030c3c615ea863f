package dev.holdfast.app.fuzz;

import dev.holdfast.admission.GuardCalls;
import dev.holdfast.admission.GuardWebhooks;
import dev.holdfast.admission.PodWebhook;
import dev.holdfast.admission.PolicyWebhook;
import dev.holdfast.admission.WebhookAnswer;
import dev.holdfast.admission.WorkloadWebhooks;
import dev.holdfast.cluster.object.ObjectReader;
import dev.holdfast.cluster.object.ObservedObject;
import dev.holdfast.cluster.storage.StorageReader;
import dev.holdfast.guard.ControllerEvictions;
import dev.holdfast.guard.CurrentState;
import dev.holdfast.guard.Guard;
import dev.holdfast.guard.MemberOwners;
import dev.holdfast.guard.Restarts;
import dev.holdfast.guard.ScaleDowns;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.view.PodState;
import dev.holdfast.view.Schedulers;
import dev.holdfast.view.ViewState;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Bodies of the API server's AdmissionReviews. */
public final class ReviewFuzz {
    private static final ObjectReader READER = new ObjectReader(new StorageReader(List.of()));
    private static final ViewState STATE = new ViewState.Ready(Cluster.VIEW);
    private static final PodWebhook PODS =
            new PodWebhook(() -> STATE, ReviewFuzz::pod, () -> Schedulers.of("holdfast-scheduler"));
    private static final PolicyWebhook POLICIES = new PolicyWebhook(() -> STATE);
    private static final GuardCalls CALLS = new GuardCalls(() -> STATE, _ -> {});
    private static final Guard GUARD =
            new Guard(silentServer(), UnaryOperator.identity(), () -> Cluster.NOW, Runnable::run);
    private static final GuardWebhooks GUARDED =
            new GuardWebhooks(
                    CALLS,
                    GUARD,
                    new ControllerEvictions(
                            _ -> List.of(),
                            () -> Schedulers.of(WellKnown.SCHEDULER),
                            true,
                            InstantSource.system()));
    private static final WorkloadWebhooks WORKLOADS =
            new WorkloadWebhooks(
                    CALLS,
                    GUARD,
                    new Restarts(GUARD, silentServer(), (MemberOwners) silentServer(), _ -> {}),
                    new ScaleDowns(silentServer(), (MemberOwners) silentServer()),
                    Set.of(),
                    () -> Cluster.NOW);
    private static final Duration PATIENCE = Duration.ofSeconds(29);
    private static final List<Function<byte[], WebhookAnswer>> HOOKS =
            List.of(
                    PODS::review,
                    POLICIES::review,
                    body -> GUARDED.binding(body).join(),
                    body -> GUARDED.claim(body).join(),
                    body -> GUARDED.volume(body).join(),
                    body -> GUARDED.eviction(body, PATIENCE).join(),
                    body -> WORKLOADS.restart(body, PATIENCE).join(),
                    body -> WORKLOADS.scale(body).join(),
                    body -> WORKLOADS.statefulSet(body).join());

    private ReviewFuzz() {}

    /** Jazzer calls this before its clock starts. */
    public static void fuzzerInitialize() throws IOException {
        Corpus.loadClasses("review", ReviewFuzz::fuzzerTestOneInput);
    }

    private static PodState pod(Map<?, ?> tree) {
        if (READER.read(tree).orElse(null) instanceof ObservedObject.OfPod(PodState pod)) {
            return pod;
        }
        throw new IllegalArgumentException("no pod");
    }

    /** What is read of a body is read before the API server is asked. */
    private static CurrentState silentServer() {
        return (CurrentState)
                Proxy.newProxyInstance(
                        ReviewFuzz.class.getClassLoader(),
                        new Class<?>[] {CurrentState.class, MemberOwners.class},
                        (_, _, _) -> {
                            throw new IOException("no answer");
                        });
    }

    /** Whatever comes, each webhook answers. */
    public static void fuzzerTestOneInput(byte[] body) {
        for (Function<byte[], WebhookAnswer> hook : HOOKS) {
            WebhookAnswer answer = hook.apply(body);
            Cluster.check(answer.status(), answer.body());
        }
    }
}
