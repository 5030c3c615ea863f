package dev.holdfast.reporters.link;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import dev.holdfast.reporters.ask.DatabaseConnection;
import dev.holdfast.reporters.ask.Unanswered;
import dev.holdfast.reporters.ask.Unanswered.Kind;
import dev.holdfast.reporters.targets.DatabaseAccess;
import dev.holdfast.reporters.targets.Pod;
import dev.holdfast.reporters.targets.PodRoutes;
import dev.holdfast.reporters.targets.Target;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * A {@link DatabaseConnection} over the network, for one round.
 *
 * <p>One HTTP connection to each member stays open between rounds. All other connections end with
 * their round.
 */
public final class NetworkConnection implements DatabaseConnection, AutoCloseable {
    private final Target target;
    private final PodRoutes routes;
    private final RoundLimits limits;
    private final MemberNames names;
    private final DatabaseCredentials credentials;
    private final RoundAllowance allowance;
    private final OpenConnections connections = new OpenConnections();
    private final MemberContact contact = new MemberContact();

    /** Whether a client begins TLS within its protocol, so that a plain handshake tells nothing. */
    private volatile boolean tunnelled;

    public NetworkConnection(
            Target target, PodRoutes routes, SecretCache keyring, RoundLimits limits) {
        this.target = target;
        this.routes = routes;
        this.limits = limits;
        this.names = new MemberNames(target, routes.clusterDomain());
        this.credentials = new DatabaseCredentials(target, keyring);
        this.allowance = new RoundAllowance(limits.bytes(), RoundAllowance.HALF_THE_HEAP);
    }

    @Override
    public List<Pod> pods() {
        return target.pods();
    }

    @Override
    public Optional<Pod> podAt(String address) {
        return names.podAt(address);
    }

    @Override
    public int port(Pod pod, int usual) throws Unanswered {
        String port = target.access().port().orElse(Integer.toString(usual));
        @Nullable Integer number =
                port.matches("[0-9]{1,5}") ? Integer.valueOf(port) : pod.ports().get(port);
        if (number == null || !isPort(number)) {
            throw new Unanswered(Kind.SETTINGS, pod.name() + " has no port " + port);
        }
        return number;
    }

    private static boolean isPort(int number) {
        return number >= 1 && number <= 65535;
    }

    @Override
    public Optional<String> option(String name) {
        return Optional.ofNullable(target.access().options().get(name));
    }

    @Override
    public Optional<String> secret(String option) throws Unanswered {
        return credentials.secret(option);
    }

    @Override
    public Optional<Login> login() throws Unanswered {
        return credentials.login();
    }

    @Override
    public boolean usesTls() {
        return target.access().tls().isPresent();
    }

    // --- one connection

    @Override
    public Socket connect(Pod pod, int port, Optional<String> name) throws Unanswered {
        String serverName = serverName(pod, name);
        Optional<Tls> tls = credentials.tls();
        Socket socket = plain(pod, port);
        try {
            return tls.isPresent() ? tls.get().over(socket, serverName) : socket;
        } catch (IOException e) {
            throw failure(pod, e);
        }
    }

    private Socket plain(Pod pod, int port) throws Unanswered {
        InetSocketAddress address = route(pod, port);
        Socket socket = new CountedSocket(allowance);
        connections.add(pod, socket);
        try {
            socket.setTcpNoDelay(true);
            socket.setSoTimeout((int) limits.member().toMillis());
            socket.connect(address, (int) limits.connect().toMillis());
            return socket;
        } catch (IOException e) {
            throw failure(pod, e);
        }
    }

    @Override
    public Reply http(Pod pod, int port, Request request) throws Unanswered {
        // An option is part of some paths. With a line break it could add a request that writes.
        if (!request.path().matches("/[!-~]*")) {
            throw new Unanswered(
                    Kind.SETTINGS,
                    "a path must begin with a slash and have no spaces; check the option pathPrefix");
        }
        Optional<Tls> tls = credentials.tls();
        Optional<String> basic =
                request.basic() ? login().map(DatabaseCredentials::basic) : Optional.empty();
        InetSocketAddress address = route(pod, port);
        String name = serverName(pod, Optional.empty());
        HttpExchange.Peer peer =
                new HttpExchange.Peer(target.namespace(), pod.uid(), address, name, tls);
        try (HttpExchange exchange = new HttpExchange(pod.name(), peer, allowance)) {
            connections.add(pod, exchange);
            Future<HttpReply> reply = exchange.start(port, request, basic, limits);
            return await(pod, reply, deadline()).ifAccepted();
        }
    }

    @Override
    public Tunnel tunnel(Pod pod, int port) throws IOException {
        Optional<Tls> tls = credentials.tls();
        tunnelled = true;
        Relay relay = new Relay(plain(pod, port));
        connections.add(pod, relay);
        return new Tunnel(
                HttpExchange.VERTX,
                relay.address(usualName(pod)),
                tls.map(it -> HttpExchange.options(it, limits)));
    }

    private String serverName(Pod pod, Optional<String> told) throws Unanswered {
        if (told.isPresent() && !podAt(told.get()).equals(Optional.of(pod))) {
            throw new Unanswered(
                    Kind.NONSENSE,
                    "the database knows %s by a name that this pod does not have"
                            .formatted(pod.name()));
        }
        return told.filter(_ -> givenName().isEmpty())
                .map(MemberNames::host)
                .orElseGet(() -> usualName(pod));
    }

    private String usualName(Pod pod) {
        return givenName()
                .map(name -> name.replace("$(POD)", pod.name()))
                .orElseGet(() -> names.of(pod));
    }

    private Optional<String> givenName() {
        return target.access().tls().flatMap(DatabaseAccess.Tls::serverName);
    }

    private InetSocketAddress route(Pod pod, int port) throws Unanswered {
        if (!target.pods().contains(pod) || !isPort(port)) {
            throw new Unanswered(Kind.NONSENSE, "the database names no port of a member");
        }
        InetSocketAddress address;
        try {
            address = routes.to(target.namespace(), pod, port);
        } catch (IOException e) {
            throw FailureText.passOn(Kind.UNREACHABLE, e);
        }
        if (address.isUnresolved()) {
            throw new Unanswered(Kind.UNREACHABLE, pod.name() + " has no address");
        }
        contact.tried(pod, address);
        return address;
    }

    // --- several members

    @Override
    public <T> Map<Pod, T> each(Question<T> question) throws Unanswered {
        long deadline = deadline();
        Map<Pod, Future<T>> asked = new LinkedHashMap<>();
        started().forEach(pod -> asked.put(pod, start(pod, question)));
        Map<Pod, T> answers = new LinkedHashMap<>();
        List<Unanswered> failures = new ArrayList<>();
        boolean first = !contact.wasAnswered();
        Optional<Unanswered> refusal = Optional.empty();
        try {
            for (Map.Entry<Pod, Future<T>> one : asked.entrySet()) {
                try {
                    answers.put(one.getKey(), await(one.getKey(), one.getValue(), deadline));
                    contact.answered();
                } catch (Unanswered e) {
                    contact.failed(one.getKey(), e);
                    if (e.kind() == Kind.LOGIN || e.kind() == Kind.TLS) {
                        refusal = refusal.or(() -> Optional.of(e));
                    } else if (endsRound(e)) {
                        throw e;
                    }
                    failures.add(e);
                }
            }
        } finally {
            asked.values().forEach(answer -> answer.cancel(true));
        }
        if (refusal.isPresent()) {
            // Later questions may be for some members only, and the others then seem to accept.
            if (first && !answers.isEmpty()) {
                contact.refusedBySome();
            }
            throw refusal.get();
        }
        if (answers.isEmpty()) {
            throw mostTelling(failures);
        }
        return answers;
    }

    @Override
    public <T> T any(Question<T> question) throws Unanswered {
        List<Unanswered> failures = new ArrayList<>();
        for (Pod pod :
                started().stream().sorted(Comparator.comparing(it -> !it.ready())).toList()) {
            // On this thread: a question that is late must not go on beside the next one.
            long deadline = deadline();
            Thread watch = Thread.startVirtualThread(() -> giveUpAt(pod, deadline));
            try {
                T answer = question.ask(pod);
                contact.answered();
                return answer;
            } catch (IOException | RuntimeException e) {
                Unanswered failure = failure(pod, e);
                if (endsRound(failure)) {
                    throw failure;
                }
                failures.add(failure);
            } finally {
                watch.interrupt();
            }
        }
        throw mostTelling(failures);
    }

    private List<Pod> started() {
        return target.pods().stream().filter(pod -> !pod.addresses().isEmpty()).toList();
    }

    private long deadline() {
        return System.nanoTime() + limits.member().toNanos();
    }

    private static <T> Future<T> start(Pod pod, Question<T> question) {
        FutureTask<T> answer = new FutureTask<>(() -> question.ask(pod));
        Thread.startVirtualThread(answer);
        return answer;
    }

    private <T> T await(Pod pod, Future<T> answer, long deadline) throws Unanswered {
        try {
            return answer.get(deadline - System.nanoTime(), NANOSECONDS);
        } catch (ExecutionException e) {
            throw failure(pod, e.getCause() == null ? e : e.getCause());
        } catch (TimeoutException _) {
            throw giveUp(pod);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw FailureText.roundEnded();
        }
    }

    private void giveUpAt(Pod pod, long deadline) {
        try {
            NANOSECONDS.sleep(deadline - System.nanoTime());
            var _ = giveUp(pod);
        } catch (InterruptedException _) {
            // It has answered in time.
        }
    }

    private Unanswered giveUp(Pod pod) {
        Unanswered late = FailureText.late(pod.name(), limits.member());
        connections.giveUp(pod, late);
        return late;
    }

    private Unanswered failure(Pod pod, Throwable thrown) {
        return connections
                .whyGivenUp(pod)
                .orElseGet(() -> FailureText.of(thrown, pod.name(), "the name " + usualName(pod)));
    }

    /** Another try with a wrong login may lock the account. */
    private static boolean endsRound(Unanswered failure) {
        return failure.kind() == Kind.LOGIN
                || failure.kind() == Kind.TOO_LARGE
                || Thread.currentThread().isInterrupted();
    }

    /** That a member is down says less than what another one has answered. */
    private static Unanswered mostTelling(List<Unanswered> failures) {
        return failures.stream()
                .min(
                        Comparator.comparing(
                                it -> it.kind() == Kind.UNREACHABLE || it.kind() == Kind.TIMEOUT))
                .orElseGet(() -> new Unanswered(Kind.UNREACHABLE, "no member has an address"));
    }

    // --- the end of the round

    /** How far the round has come. */
    public MemberContact contact() {
        return contact;
    }

    /** The same failure, or the mistake in the settings of TLS that is behind it. */
    public Unanswered explained(Unanswered why) {
        boolean mayBeTls =
                why.kind() == Kind.TLS
                        || (!contact.wasAnswered()
                                && (why.kind() == Kind.UNREACHABLE || why.kind() == Kind.NONSENSE));
        if (!mayBeTls || tunnelled) {
            return why;
        }
        try {
            TlsProbe probe = new TlsProbe(credentials.tls(), limits.connect());
            return probe.mistake(contact.addresses(), this::usualName).orElse(why);
        } catch (Unanswered _) {
            return why;
        }
    }

    /** Throws if replies were too large, whatever the reporter has made of that. */
    public void checkSize() throws Unanswered {
        allowance.check();
    }

    /** The forms in which the password may have left the process, and may come back in a reply. */
    public List<String> hidden() {
        return credentials.hidden();
    }

    /** Makes the next round read the Secrets of this one again. */
    public void forgetSecrets() {
        credentials.forget();
    }

    @Override
    public void close() {
        connections.close();
        allowance.close();
    }
}
