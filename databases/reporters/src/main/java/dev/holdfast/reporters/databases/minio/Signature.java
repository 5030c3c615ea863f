package dev.holdfast.reporters.databases.minio;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.holdfast.reporters.ask.DatabaseConnection.Login;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.Map;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Signs requests with Signature Version 4. The secret key itself is never sent. */
final class Signature {
    private static final String ALGORITHM = "AWS4-HMAC-SHA256";
    private static final String SIGNED = "host;x-amz-content-sha256;x-amz-date";
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

    private Signature() {}

    /** The headers of a request for a path without a query. The admin API takes any region. */
    static Map<String, String> headers(
            String method, String host, String path, String body, Login keys, Instant now) {
        try {
            String time = TIME.format(now);
            String content = hash(body);
            String scope = time.substring(0, 8) + "/us-east-1/s3/aws4_request";
            String headers =
                    "host:%s\nx-amz-content-sha256:%s\nx-amz-date:%s\n"
                            .formatted(host, content, time);
            String request = String.join("\n", method, path, "", headers, SIGNED, content);
            byte[] key = ("AWS4" + keys.password()).getBytes(UTF_8);
            for (String part : scope.split("/", -1)) {
                key = hmac(key, part);
            }
            byte[] signature = hmac(key, String.join("\n", ALGORITHM, time, scope, hash(request)));
            String authorization =
                    "%s Credential=%s/%s, SignedHeaders=%s, Signature=%s"
                            .formatted(ALGORITHM, keys.user(), scope, SIGNED, hex(signature));
            return Map.of(
                    "Host", host,
                    "X-Amz-Date", time,
                    "X-Amz-Content-Sha256", content,
                    "Authorization", authorization);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
    }

    private static String hash(String text) throws GeneralSecurityException {
        return hex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8)));
    }

    private static byte[] hmac(byte[] key, String text) throws GeneralSecurityException {
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(key, "HmacSHA256"));
        return mac.doFinal(text.getBytes(UTF_8));
    }

    private static String hex(byte[] bytes) {
        return HexFormat.of().formatHex(bytes);
    }
}
