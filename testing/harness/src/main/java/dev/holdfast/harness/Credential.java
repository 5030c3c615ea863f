package dev.holdfast.harness;

import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;

/** A certificate and its private key. */
public record Credential(X509Certificate certificate, PrivateKey key) {

    public String certificatePem() {
        return pem(certificate);
    }

    /** SEC 1, which both Go and fabric8 read. */
    public String keyPem() {
        return pem(key);
    }

    /** Writes NAME.crt and NAME.key. */
    void write(Path directory, String name) {
        writeText(directory.resolve(name + ".crt"), certificatePem());
        writeText(directory.resolve(name + ".key"), keyPem());
    }

    static void writeText(Path file, String text) {
        try {
            Files.writeString(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file, e);
        }
    }

    static String pem(Object object) {
        var text = new StringWriter();
        try (JcaPEMWriter writer = new JcaPEMWriter(text)) {
            writer.writeObject(object);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot encode as PEM", e);
        }
        return text.toString();
    }
}
