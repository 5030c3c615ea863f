package dev.holdfast.harness;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PemFilesTest {
    @TempDir private Path folder;

    @Test
    void renewalReplacesCertificateAndKey() throws IOException, CertificateException {
        PemFiles old = PemFiles.make(folder, "old");
        PemFiles next = PemFiles.make(folder, "next");

        next.writeTo(old);

        assertThat(old.certificate()).hasSameTextualContentAs(next.certificate());
        assertThat(old.key()).hasSameTextualContentAs(next.key());
        try (var pem = Files.newInputStream(old.certificate())) {
            var read =
                    (X509Certificate)
                            CertificateFactory.getInstance("X.509").generateCertificate(pem);
            assertThat(read.getSubjectX500Principal().getName()).isEqualTo("CN=next");
        }
    }
}
