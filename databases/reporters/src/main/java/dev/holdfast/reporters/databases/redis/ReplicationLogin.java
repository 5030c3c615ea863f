package dev.holdfast.reporters.databases.redis;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The login that a server sends to its master, and those that it takes for the same user. A link
 * that is up outlives a change of the password, and the link to the next master does not.
 *
 * @param sent the SHA-256 of the password, as the server shows passwords
 * @param accepted empty if it takes any
 */
record ReplicationLogin(String user, String sent, Optional<Set<String>> accepted) {

    /** Empty if the reporter's user may not know. */
    static Optional<ReplicationLogin> ask(RedisConnection connection) throws IOException {
        RedisFields own = connection.settings("masteruser", "masterauth");
        if (!own.has("masterauth")) {
            return Optional.empty();
        }
        String user =
                own.all().getOrDefault("masteruser", "").isEmpty()
                        ? "default"
                        : own.text("masteruser");
        String sent = sha256(own.text("masterauth"));
        return connection
                .listsIfAny("ACL", "GETUSER", user)
                .map(rules ->
                        new ReplicationLogin(
                                user,
                                sent,
                                Optional.of(Set.copyOf(rules.getOrDefault("passwords", List.of())))
                                        .filter(_ ->
                                                !rules.getOrDefault("flags", List.of())
                                                        .contains("nopass"))));
    }

    /**
     * Whether this server would not let another one replicate it. Of another user it cannot tell.
     */
    boolean refuses(ReplicationLogin replica) {
        return user.equals(replica.user)
                && accepted.filter(passwords -> !passwords.contains(replica.sent)).isPresent();
    }

    private static String sha256(String password) {
        try {
            return HexFormat.of()
                    .formatHex(
                            MessageDigest.getInstance("SHA-256").digest(password.getBytes(UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public String toString() {
        return "ReplicationLogin";
    }
}
