package dev.holdfast.reporters.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.harness.Certificates;
import java.io.IOException;
import java.io.StringWriter;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.junit.jupiter.api.Test;

/** The forms of keys that operators write. */
final class PemTest {
    private static String pem(Object content) throws IOException {
        StringWriter text = new StringWriter();
        try (JcaPEMWriter writer = new JcaPEMWriter(text)) {
            writer.writeObject(content);
        }
        return text.toString();
    }

    @Test
    void keysAreReadAsPkcs1Sec1AndPkcs8() throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(1024);
        PrivateKey rsa = generator.generateKeyPair().getPrivate();
        PrivateKey ec = Certificates.create("ec").authority().key();

        assertThat(pem(rsa)).contains("BEGIN RSA PRIVATE KEY");
        assertThat(Pem.key(pem(rsa))).isEqualTo(rsa);
        assertThat(Pem.key(pem(new JcaPKCS8Generator(rsa, null)))).isEqualTo(rsa);
        assertThat(pem(ec)).contains("BEGIN EC PRIVATE KEY");
        assertThat(Pem.key(pem(ec)).getAlgorithm()).isEqualTo("EC");
    }

    @Test
    void whatIsNoPemIsNotQuoted() {
        assertThatThrownBy(() -> Pem.key("-----BEGIN PRIVATE KEY-----\nwords"))
                .hasMessage("the client's key is no private key in PEM, or is encrypted");
        assertThatThrownBy(() -> Pem.certificates("words", "the authority"))
                .hasMessage("the authority is no certificate in PEM");
    }
}
