package dev.holdfast.benchmarks;

import java.io.IOException;
import java.net.http.HttpClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/**
 * Asks an instance over TLS, from several threads, until as many calls as wanted are made. Most
 * come over HTTP/1.1, which costs the caller least; one thread uses HTTP/2, as kube-scheduler does.
 */
final class Callers implements AutoCloseable {
    private static final int OVER_HTTP1 = 4;

    /** Between the rounds over HTTP/2, which take several times as much of the processor. */
    private static final long PAUSE = TimeUnit.MILLISECONDS.toNanos(100);

    /** Every connection is a new one after this time, with the certificate that is served then. */
    private static final long CONNECTED = TimeUnit.SECONDS.toNanos(5);

    private static final long AFTER_LOSS = TimeUnit.SECONDS.toNanos(1);

    /** A call that takes longer is lost. */
    private static final int PATIENCE_MILLIS = 5000;

    /** How often a member is placed until one is created. */
    private static final int PLACED = 10;

    /** For most members few nodes are left; once in a round all are offered. */
    private static final int FEW = 20;

    private final SSLContext tls;
    private final int extenderPort;
    private final int admissionPort;
    private final long calls;
    private final List<Question> placing = new ArrayList<>();
    private final List<Question> creating;
    private final AtomicLong begun = new AtomicLong();
    private final AtomicLong answered = new AtomicLong();
    private final Queue<String> lost = new ConcurrentLinkedQueue<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();

    /** For calls about the waiting member of a cluster with so many nodes. */
    Callers(
            MadeUpDump made,
            int nodes,
            SSLContext tls,
            int extenderPort,
            int admissionPort,
            long calls) {
        this.tls = tls;
        this.extenderPort = extenderPort;
        this.admissionPort = admissionPort;
        this.calls = calls;
        for (int i = 0; i < PLACED; i++) {
            int offered = i == 0 ? nodes : FEW;
            placing.add(Question.filter(made, offered));
            placing.add(Question.prioritize(made, offered));
        }
        this.creating = List.of(Question.create(made));
    }

    /** How one connects to a port. */
    private interface Protocol {
        Caller connect(int port) throws IOException;
    }

    void start() {
        for (int i = 0; i < OVER_HTTP1; i++) {
            threads.execute(() -> ask(this::http1, 0));
        }
        threads.execute(() -> ask(this::http2, PAUSE));
    }

    private Caller http1(int port) throws IOException {
        SSLSocket socket = (SSLSocket) tls.getSocketFactory().createSocket("127.0.0.1", port);
        Caller caller = new Caller.Plain(socket);
        socket.setSoTimeout(PATIENCE_MILLIS);
        return caller;
    }

    private Caller http2(int port) {
        return new Caller.Http2(HttpClient.newBuilder().sslContext(tls).build(), port);
    }

    private void ask(Protocol protocol, long pause) {
        while (areCalling()) {
            long end = System.nanoTime() + CONNECTED;
            try (Caller extender = protocol.connect(extenderPort);
                    Caller admission = protocol.connect(admissionPort)) {
                while (areCalling() && System.nanoTime() < end) {
                    ask(extender, placing);
                    ask(admission, creating);
                    LockSupport.parkNanos(pause);
                }
            } catch (IOException e) {
                lost.add(e.toString());
                // Nobody may listen any more.
                LockSupport.parkNanos(AFTER_LOSS);
            }
        }
    }

    private void ask(Caller caller, List<Question> questions) throws IOException {
        for (Question question : questions) {
            if (begun.incrementAndGet() > calls) {
                return;
            }
            question.ask(caller);
            answered.incrementAndGet();
        }
    }

    /** How many calls were answered rightly. */
    long answered() {
        return answered.get();
    }

    /** What became of the others. */
    List<String> lost() {
        return List.copyOf(lost);
    }

    /** Whether calls are left to make. */
    boolean areCalling() {
        return begun.get() < calls;
    }

    /** Makes no more calls, and waits for the answers to those that are made. */
    @Override
    public void close() {
        begun.set(calls);
        threads.close();
    }
}
