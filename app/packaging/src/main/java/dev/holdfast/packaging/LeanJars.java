package dev.holdfast.packaging;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collections;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Takes the signatures out of jars. The JVM keeps no class of a signed jar in its cache, and checks
 * each again at every start.
 */
final class UnsignedJars {
    private UnsignedJars() {}

    /**
     * Replaces those of these jars that are signed. It fails for one whose content does not match
     * its signature.
     */
    public static void main(String[] jars) throws IOException {
        for (String name : jars) {
            try (JarFile jar = new JarFile(name)) {
                if (jar.stream().anyMatch(UnsignedJars::isSignature)) {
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
                if (isSignature(entry)) {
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
