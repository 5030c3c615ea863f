package dev.holdfast.web.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Tokens of people who signed in. Their browsers keep them, encrypted: a cookie of one port is sent
 * to all ports of a host, and this one is worth nothing elsewhere. Whoever has the key can read it,
 * so all instances know who signed in at one of them.
 */
public final class SignIn {
    private static final String COOKIE = "holdfast";

    /** As long as a token of {@code kubectl create token} is good. */
    private static final Duration LIFE = Duration.ofHours(1);

    /**
     * Browsers keep cookies of 4096 bytes (RFC 6265, 6.1), and base64 makes four bytes of three.
     */
    private static final int LONGEST = 2_900;

    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;

    private final SecureRandom random = new SecureRandom();
    private final InstantSource clock;
    private final String attributes;
    private final Supplier<String> key;
    private final Function<String, PageAccess.Decision> check;

    /**
     * @param secure whether the page comes over TLS only
     * @param key 128 bits as hexadecimal digits, the same in all instances; when it changes,
     *     everybody signs in again
     * @param check whether the cluster knows a token
     */
    SignIn(
            InstantSource clock,
            boolean secure,
            Supplier<String> key,
            Function<String, PageAccess.Decision> check) {
        this.clock = clock;
        this.key = key;
        this.check = check;
        this.attributes = "; Path=/; HttpOnly; SameSite=Strict" + (secure ? "; Secure" : "");
    }

    /** Whether somebody may sign in with a token. May wait for the API server. */
    public PageAccess.Decision check(String token) {
        return token.length() > LONGEST
                ? new PageAccess.Decision.Unknown(
                        "this token is too long for a cookie; kubectl create token makes a shorter"
                                + " one")
                : check.apply(token);
    }

    /** The {@code Set-Cookie} that keeps a token. */
    public String begin(String token) {
        byte[] nonce = new byte[NONCE_BYTES];
        random.nextBytes(nonce);
        byte[] text = token.getBytes(UTF_8);
        ByteBuffer plain = ByteBuffer.allocate(Long.BYTES + text.length);
        plain.putLong(clock.instant().plus(LIFE).getEpochSecond()).put(text);
        try {
            byte[] sealed = cipher(Cipher.ENCRYPT_MODE, nonce).doFinal(plain.array());
            byte[] value =
                    ByteBuffer.allocate(nonce.length + sealed.length)
                            .put(nonce)
                            .put(sealed)
                            .array();
            return COOKIE
                    + "="
                    + Base64.getUrlEncoder().withoutPadding().encodeToString(value)
                    + attributes;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has AES/GCM", e);
        }
    }

    /** The {@code Set-Cookie} that makes the browser forget the token. */
    public String end() {
        return COOKIE + "=" + attributes + "; Max-Age=0";
    }

    /** The token that the caller signed in with, unless that is too long ago. */
    Optional<String> token(Map<String, String> cookies) {
        return Optional.ofNullable(cookies.get(COOKIE)).flatMap(this::opened);
    }

    private Optional<String> opened(String cookie) {
        try {
            byte[] value = Base64.getUrlDecoder().decode(cookie);
            if (value.length <= NONCE_BYTES) {
                return Optional.empty();
            }
            Cipher cipher = cipher(Cipher.DECRYPT_MODE, Arrays.copyOf(value, NONCE_BYTES));
            ByteBuffer plain =
                    ByteBuffer.wrap(cipher.doFinal(value, NONCE_BYTES, value.length - NONCE_BYTES));
            Instant until = Instant.ofEpochSecond(plain.getLong());
            return clock.instant().isBefore(until)
                    ? Optional.of(UTF_8.decode(plain).toString())
                    : Optional.empty();
        } catch (GeneralSecurityException | IllegalArgumentException _) {
            // Somebody made it up, or the key has changed.
            return Optional.empty();
        }
    }

    private Cipher cipher(int mode, byte[] nonce) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(
                mode,
                new SecretKeySpec(HexFormat.of().parseHex(key.get()), "AES"),
                new GCMParameterSpec(TAG_BITS, nonce));
        return cipher;
    }
}
