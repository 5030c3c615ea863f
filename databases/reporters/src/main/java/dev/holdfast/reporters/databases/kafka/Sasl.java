package dev.holdfast.reporters.databases.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.holdfast.reporters.ask.DatabaseConnection.Login;
import dev.holdfast.reporters.ask.Unanswered;
import dev.holdfast.reporters.ask.Unanswered.Kind;
import java.io.IOException;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ServerFirstMessage;
import org.apache.kafka.common.security.scram.internals.ScramSaslClient;

/** Signs in with a password. The broker never chooses the mechanism: it could ask for PLAIN. */
final class Sasl {
    static final String USUAL = "SCRAM-SHA-512";

    private static final String PLAIN = "PLAIN";
    private static final List<String> MECHANISMS = List.of(USUAL, "SCRAM-SHA-256", PLAIN);

    private Sasl() {}

    static void signIn(KafkaWire wire, String mechanism, Login login) throws IOException {
        if (!MECHANISMS.contains(mechanism)) {
            throw new Unanswered(
                    Kind.SETTINGS,
                    "the option mechanism must be one of " + String.join(", ", MECHANISMS));
        }
        var request = new SaslHandshakeRequestData().setMechanism(mechanism);
        var offer = wire.ask(request, new SaslHandshakeResponseData());
        if (offer.errorCode() != Errors.NONE.code()) {
            List<String> offered =
                    MECHANISMS.stream().filter(offer.mechanisms()::contains).toList();
            throw new Unanswered(
                    Kind.LOGIN,
                    "the listener takes no login with %s; %s"
                            .formatted(
                                    mechanism,
                                    offered.isEmpty()
                                            ? "name another listener, or no password"
                                            : "set the option mechanism to " + offered.getFirst()));
        }
        if (mechanism.equals(PLAIN)) {
            send(wire, ("\0" + login.user() + "\0" + login.password()).getBytes(UTF_8));
            return;
        }
        try {
            scram(wire, ScramMechanism.forMechanismName(mechanism), login);
        } catch (SaslException | NoSuchAlgorithmException | IllegalArgumentException e) {
            throw new Unanswered(Kind.LOGIN, "the broker did not prove that it knows the login");
        }
    }

    private static void scram(KafkaWire wire, ScramMechanism mechanism, Login login)
            throws IOException, NoSuchAlgorithmException {
        SaslClient client = new ScramSaslClient(mechanism, asked -> answer(asked, login));
        byte[] challenge = send(wire, client.evaluateChallenge(new byte[0]));
        // No deadline could stop the hashing.
        if (new ServerFirstMessage(challenge).iterations() > mechanism.maxIterations()) {
            throw new Unanswered(Kind.NONSENSE, "the broker asks for too many iterations of SCRAM");
        }
        client.evaluateChallenge(send(wire, client.evaluateChallenge(challenge)));
    }

    private static void answer(Callback[] asked, Login login) {
        for (Callback callback : asked) {
            if (callback instanceof NameCallback name) {
                name.setName(login.user());
            } else if (callback instanceof PasswordCallback password) {
                password.setPassword(login.password().toCharArray());
            }
        }
    }

    private static byte[] send(KafkaWire wire, byte[] token) throws IOException {
        var request = new SaslAuthenticateRequestData().setAuthBytes(token);
        var reply = wire.ask(request, new SaslAuthenticateResponseData());
        if (reply.errorCode() != Errors.NONE.code()) {
            throw new Unanswered(Kind.LOGIN, "the broker refused the login");
        }
        return reply.authBytes();
    }
}
