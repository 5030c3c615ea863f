package dev.holdfast.packaging;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collections;
import java.util.Set;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Takes out of jars what slows every start:
 *
 * <ul>
 *   <li>Signatures. The JVM keeps no class of a signed jar in its cache, and checks each again.
 *   <li>BouncyCastle's security provider. Holdfast uses the JDK's. But the JDK and Netty create
 *       this one if they find it, which loads 600 classes.
 * </ul>
 */
final class LeanJars {
    private static final Set<String> PROVIDER =
            Set.of(
                    "META-INF/services/java.security.Provider",
                    "org/bouncycastle/jce/provider/BouncyCastleProvider.class");

    private LeanJars() {}

    /**
     * Replaces those of these jars that are signed. It fails for one whose content does not match
     * its signature.
     */
    public static void main(String[] jars) throws IOException {
        for (String name : jars) {
            try (JarFile jar = new JarFile(name)) {
                if (jar.stream().anyMatch(LeanJars::isSignature)) {
                    Path plain = Path.of(name + ".new");
                    copy(jar, plain);
                    Files.move(plain, Path.of(name), StandardCopyOption.REPLACE_EXISTING);
                }
            }
        }
    }

    private static boolean isSignature(JarEntry entry) {
        return entry.getName().matches("META-INF/[^/]+\\.(SF|RSA|DSA|EC)");
    }

    private static void copy(JarFile jar, Path to) throws IOException {
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(to))) {
            for (JarEntry entry : Collections.list(jar.entries())) {
                if (isSignature(entry) || PROVIDER.contains(entry.getName())) {
                    continue;
                }
                ZipEntry copy = new ZipEntry(entry.getName());
                copy.setTimeLocal(entry.getTimeLocal());
                out.putNextEntry(copy);
                try (InputStream in = jar.getInputStream(entry)) {
                    if (entry.getName().equals(JarFile.MANIFEST_NAME)) {
                        Manifest manifest = new Manifest(in);
                        // The digests of all classes would stay on the heap.
                        manifest.getEntries().clear();
                        manifest.write(out);
                    } else {
                        in.transferTo(out);
                    }
                }
            }
        }
    }
}
