package dev.holdfast.benchmarks;

import dev.holdfast.admission.PodWebhook;
import dev.holdfast.admission.WebhookAnswer;
import dev.holdfast.cluster.object.ObjectReader;
import dev.holdfast.cluster.object.ObservedObject;
import dev.holdfast.cluster.storage.StorageReader;
import dev.holdfast.serving.Endpoint;
import dev.holdfast.serving.ListenAt;
import dev.holdfast.serving.ListenerLimits;
import dev.holdfast.serving.Reply;
import dev.holdfast.serving.ServerShell;
import dev.holdfast.view.Schedulers;
import dev.holdfast.view.ViewState;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.SSLSocketFactory;

/**
 * What the webhook for pods takes more than a webhook of the same server that allows everything.
 * Reviews come at a fixed rate over TLS and HTTP/1.1, as from an API server, to the two by turns.
 */
public final class AdmissionLatency {
    private static final int CONNECTIONS = 16;
    private static final int WARM_UP_SECONDS = 15;
    private static final byte[] ALLOWED =
            "{\"apiVersion\":\"admission.k8s.io/v1\",\"kind\":\"AdmissionReview\",\"response\":{\"uid\":\"u\",\"allowed\":true}}"
                    .getBytes(StandardCharsets.UTF_8);

    /** Of the webhook for pods: steadier than latency where others use the machine. */
    private static final Samples PROCESSOR = new Samples();

    private final String pod;
    private final long perSecond;
    private final int seconds;

    private AdmissionLatency(String pod, long perSecond, int seconds) {
        this.pod = pod;
        this.perSecond = perSecond;
        this.seconds = seconds;
    }

    /**
     * {@code PER_SECOND SECONDS CERTIFICATE KEY TIMES}: every call's time goes to the last file.
     */
    public static void main(String[] arguments) throws Exception {
        Scene scene = Scene.of(1000, 3, Database.RESTART);
        ListenAt.Tls tls =
                new ListenAt.Tls(Path.of(arguments[2]), Path.of(arguments[3]), Optional.empty());
        try (ServerShell shell = new ServerShell()) {
            int port =
                    shell.openCalls(
                            new ListenAt("127.0.0.1", 0, Optional.of(tls)),
                            ListenerLimits.DEFAULT,
                            "admission",
                            endpoints(scene));
            AdmissionLatency latency =
                    new AdmissionLatency(
                            Request.pod(scene.pending()),
                            Long.parseLong(arguments[0]),
                            Integer.parseInt(arguments[1]));
            latency.measure(
                    Caller.trusting(tls.certificate()).getSocketFactory(),
                    port,
                    Path.of(arguments[4]));
        }
    }

    private static List<Endpoint> endpoints(Scene scene) {
        ObjectReader reader = new ObjectReader(new StorageReader(List.of()));
        PodWebhook hook =
                new PodWebhook(
                        () -> new ViewState.Ready(scene.view()),
                        pod -> ((ObservedObject.OfPod) reader.read(pod).orElseThrow()).pod(),
                        () -> Schedulers.of("holdfast-scheduler"));
        return List.of(
                new Endpoint("admission", "pods", "/pods", body -> timed(hook, body)),
                new Endpoint("admission", "no-op", "/no-op", _ -> Reply.json(ALLOWED, "allowed")));
    }

    private static Reply timed(PodWebhook hook, byte[] body) {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long begun = threads.getCurrentThreadCpuTime();
        WebhookAnswer answer = hook.review(body);
        PROCESSOR.add(threads.getCurrentThreadCpuTime() - begun);
        return new Reply(
                answer.status(), "application/json", answer.body(), answer.outcome().label(), "");
    }

    private void measure(SSLSocketFactory sockets, int port, Path times)
            throws IOException, InterruptedException, ExecutionException {
        Samples hook = new Samples();
        Samples nothing = new Samples();
        long start = System.nanoTime();
        try (ExecutorService threads = Executors.newFixedThreadPool(CONNECTIONS)) {
            List<Future<?>> callers = new ArrayList<>();
            for (int i = 0; i < CONNECTIONS; i++) {
                int first = i;
                callers.add(
                        threads.submit(() -> {
                            try (Caller caller =
                                    new Caller.Plain(sockets.createSocket("127.0.0.1", port))) {
                                call(caller, first, start, hook, nothing);
                            }
                            return null;
                        }));
            }
            for (Future<?> caller : callers) {
                caller.get();
            }
        }
        System.out.printf("%d reviews a second, half of them to each webhook%n", perSecond);
        System.out.println("hook\treviews\tp50 us\tp90 us\tp99 us\tp99.9 us");
        print("no-op", nothing);
        print("pods", hook);
        print("pods, processor time, with warm-up", PROCESSOR);
        Files.writeString(times, "no-op\t" + nothing.all() + "\npods\t" + hook.all() + "\n");
    }

    private static void print(String name, Samples samples) {
        System.out.printf(
                "%s\t%d\t%.0f\t%.0f\t%.0f\t%.0f%n",
                name,
                samples.count(),
                samples.micros(0.5),
                samples.micros(0.9),
                samples.micros(0.99),
                samples.micros(0.999));
    }

    private void call(Caller caller, int first, long start, Samples hook, Samples nothing)
            throws IOException {
        long all = perSecond * (WARM_UP_SECONDS + seconds);
        for (long i = first; i < all; i += CONNECTIONS) {
            long due = start + TimeUnit.SECONDS.toNanos(i) / perSecond;
            for (long left = due - System.nanoTime(); left > 0; left = due - System.nanoTime()) {
                LockSupport.parkNanos(left);
            }
            boolean asked = i / CONNECTIONS % 2 == 0;
            byte[] body = review(i);
            long begun = System.nanoTime();
            caller.post(asked ? "/pods" : "/no-op", body);
            long taken = System.nanoTime() - begun;
            if (i >= perSecond * WARM_UP_SECONDS) {
                Samples samples = asked ? hook : nothing;
                synchronized (samples) {
                    samples.add(taken);
                }
            }
        }
    }

    /** Every pod is another one, so that no answer is remembered. */
    private byte[] review(long number) {
        String another =
                pod.replaceFirst("\"labels\":\\{", "\"labels\":{\"n\":\"" + number + "\",");
        return Request.review("db", another);
    }
}
