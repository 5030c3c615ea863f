package dev.holdfast.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Code that names a storage vendor is in a package with that vendor's name, and never in {@code
 * policy-model}. Strings and imports count as code, and comments do not.
 */
@Tag("slow")
final class VendorBoundaryTest {
    private static final Path ROOT = Path.of("../..");

    private static final Pattern VENDOR =
            Pattern.compile(
                    "longhorn|linstor|linbit|drbd|piraeus|mayastor|openebs|portworx|\\bpxd\\b"
                            + "|(?<![bc])rook|ceph|\\bosd",
                    Pattern.CASE_INSENSITIVE);

    /** A vendor's package, or that of a module's one list of vendors. */
    private static final Pattern BEHIND_BOUNDARY =
            Pattern.compile("/(longhorn|linstor|mayastor|portworx|ceph|vendor/all)/");

    /** Group 1 is a literal, which may contain what looks like a comment. */
    private static final Pattern LITERAL_OR_COMMENT =
            Pattern.compile(
                    "(\"\"\".*?\"\"\"|\"(?:[^\"\\\\]++|\\\\.)*+\"|'(?:[^'\\\\]|\\\\.)')"
                            + "|/\\*.*?\\*/|//[^\\n]*",
                    Pattern.DOTALL);

    /** Texts that one class may have outside a vendor's package. */
    private record Allowed(String file, List<String> texts) {
        Allowed(String type, String... texts) {
            this("/" + type + ".java", List.of(texts));
        }
    }

    private static final List<Allowed> ALLOWED =
            List.of(
                    // Kubernetes' own in-tree volume plug-ins, and the drivers that it hands them
                    // to.
                    new Allowed(
                            "CsiMigration",
                            "\"kubernetes.io/portworx-volume\"",
                            "\"portworxVolume\"",
                            "\"pxd.portworx.com\""),
                    new Allowed("VolumeInUse", "\"cephfs\""),
                    new Allowed("VolumeReader", "\"cephfs\"", "\"portworxVolume\""),
                    // Examples in a sentence that is the same for every storage system.
                    new Allowed("FactRemedy", "(a NAS, an external Ceph)"),
                    new Allowed("RestClient", "as 3371 of LINSTOR"),
                    // The one place where a command is given a vendor's way to retire a node.
                    new Allowed("DrainCommand", "operations.longhorn.ReplicaRemoval"),
                    // Labels of an operator's pods, which come before a preset can recognize them.
                    new Allowed(
                            "KnownInitializer",
                            "\"rook_cluster\"",
                            "\"rook-ceph-osd\"",
                            "\"rook-ceph-osd-prepare\""),
                    // A help text.
                    new Allowed("StateOptions", "query linstor, mayastor or portworx for"),
                    // The names of built-in YAML files.
                    new Allowed("BuiltIn", "\"ceph\"", "\"ceph-daemons\""),
                    new Allowed(
                            "StorageProfiles",
                            "\"longhorn\"",
                            "\"openebs-lvm\"",
                            "\"openebs-zfs\"",
                            "\"linstor\"",
                            "\"mayastor\"",
                            "\"portworx\""));

    @Test
    void onlyThePackageOfAVendorNamesIt() throws IOException {
        List<String> found = new ArrayList<>();
        for (String file : sources()) {
            if (file.startsWith("policy-model/") || !BEHIND_BOUNDARY.matcher(file).find()) {
                String code = code(file);
                for (Allowed allowed : ALLOWED) {
                    if (file.endsWith(allowed.file())) {
                        for (String text : allowed.texts()) {
                            code = code.replaceFirst(Pattern.quote(text), "");
                        }
                    }
                }
                code.lines()
                        .filter(VENDOR.asPredicate())
                        .forEach(line -> found.add(file + ": " + line.strip()));
            }
        }
        assertThat(found).isEmpty();
    }

    @Test
    void everyExceptionIsNeeded() throws IOException {
        List<String> sources = sources();
        for (Allowed allowed : ALLOWED) {
            List<String> files =
                    sources.stream().filter(file -> file.endsWith(allowed.file())).toList();
            assertThat(files).as(allowed.file()).hasSize(1);
            assertThat(code(files.getFirst())).contains(allowed.texts());
        }
    }

    @Test
    void commentsAreLeftOutAndLiteralsAreKept() {
        assertThat(withoutComments("a('\"'); /* \"b\n */c(\"http://d\\\"\"); // e"))
                .isEqualTo("a('\"'); c(\"http://d\\\"\"); ");
    }

    /** Returns the program's source files, relative to the repository. */
    private static List<String> sources() throws IOException {
        List<String> modules =
                Pattern.compile("<module>(.+)</module>")
                        .matcher(Files.readString(ROOT.resolve("pom.xml")))
                        .results()
                        .map(module -> module.group(1))
                        .filter(module -> !module.startsWith("testing/"))
                        .toList();
        List<String> sources = new ArrayList<>();
        for (String module : modules) {
            Path main = ROOT.resolve(module).resolve("src/main/java");
            if (Files.isDirectory(main)) {
                try (Stream<Path> files = Files.walk(main)) {
                    files.map(file -> ROOT.relativize(file).toString().replace('\\', '/'))
                            .filter(file -> file.endsWith(".java"))
                            .forEach(sources::add);
                }
            }
        }
        return sources;
    }

    private static String code(String file) throws IOException {
        return withoutComments(Files.readString(ROOT.resolve(file)));
    }

    private static String withoutComments(String source) {
        return LITERAL_OR_COMMENT
                .matcher(source)
                .replaceAll(match ->
                        match.group(1) == null ? "" : Matcher.quoteReplacement(match.group(1)));
    }
}
