package dev.holdfast.cluster.bundle;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Archives stay within their limits, and reach nothing outside themselves. */
final class ArchiveTest {
    private static final String NODE = "apiVersion: v1\nkind: Node\nmetadata: {name: n}\n";

    @TempDir private Path folder;

    private final List<Object> objects = new ArrayList<>();

    private BundleInventory read(Path archive, long maxBytes) throws IOException {
        return DumpReader.read(List.of(archive), maxBytes, (object, _, _) -> objects.add(object));
    }

    private static byte[] header(TarArchiveEntry entry) {
        byte[] block = new byte[512];
        entry.writeEntryHeader(block);
        return block;
    }

    private Path zip(String ending, byte[] content) throws IOException {
        Path file = folder.resolve("a.zip");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
            for (String name : List.of("a", "b", "c")) {
                zip.putNextEntry(new ZipEntry(name + ending));
                zip.write(content);
            }
        }
        return file;
    }

    @Test
    void tarThatStatesTooMuchIsRefusedBeforeItIsExpanded() throws IOException {
        TarArchiveEntry log = new TarArchiveEntry("large.log");
        log.setSize(5L << 30);

        assertThatThrownBy(() -> read(Files.write(folder.resolve("a"), header(log)), 4L << 30))
                .hasMessageContaining("expands to more than the allowed 4294967296 bytes");
    }

    @Test
    void zipThatStatesTooMuchIsRefusedBeforeItIsExpanded() {
        assertThatThrownBy(() -> read(zip(".yaml", NODE.getBytes(UTF_8)), 100))
                .hasMessageContaining("expands to more than the allowed 100 bytes");
        assertThat(objects).isEmpty();
    }

    @Test
    void filesThatAreCompressedOnceMoreCountWithTheirWholeSize() throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(packed)) {
            gzip.write((NODE + "\n".repeat(4000)).getBytes(UTF_8));
        }

        assertThatThrownBy(() -> read(zip(".yaml.gz", packed.toByteArray()), 10_000))
                .hasMessageContaining("expands to more than the allowed 10000 bytes");
    }

    @Test
    void tooManyEntriesAreRefused() {
        byte[] empty = header(new TarArchiveEntry("a.log"));
        List<ByteArrayInputStream> entries =
                Stream.generate(() -> new ByteArrayInputStream(empty))
                        .limit(Archive.MAX_ENTRIES + 1)
                        .toList();
        InputStream tar = new SequenceInputStream(Collections.enumeration(entries));

        assertThatThrownBy(() -> new Archive("a.tar", 1 << 30, objects::add).readTar(tar))
                .hasMessageContaining("has more than the allowed 250000 entries");
    }

    @Test
    void theHolesOfAllSparseFilesCountTogether() throws IOException {
        ByteArrayOutputStream tar = new ByteArrayOutputStream();
        byte[] hole = "24 GNU.sparse.size=9000\n25 GNU.sparse.map=9000,0\n".getBytes(UTF_8);
        for (int i = 0; i < 10; i++) {
            TarArchiveEntry pax =
                    new TarArchiveEntry("pax", TarConstants.LF_PAX_EXTENDED_HEADER_LC);
            pax.setSize(hole.length);
            tar.write(header(pax));
            tar.write(Arrays.copyOf(hole, 512));
            tar.write(header(new TarArchiveEntry(i + ".log")));
        }
        tar.write(new byte[1024]);

        assertThatThrownBy(() -> read(Files.write(folder.resolve("a"), tar.toByteArray()), 50_000))
                .hasMessageContaining("expands to more than the allowed 50000 bytes");
    }

    @Test
    void aVeryLongNameIsRefused() {
        assertThatThrownBy(() -> read(zip("/a".repeat(600) + ".yaml", new byte[0]), 100))
                .hasMessageContaining("has a name of more than the allowed 1024 characters");
    }

    @Test
    void pastTheMostErrorsOfCollectionEverythingMayLack() {
        BundleInventory inventory = new BundleInventory();

        inventory.lacks(
                IntStream.range(0, 2 * BundleInventory.MOST_GAPS)
                        .mapToObj(i -> new BundleGap("pods", "ns" + i, "failed"))
                        .toList());

        assertThat(inventory.gaps()).hasSize(BundleInventory.MOST_GAPS + 1);
        assertThat(inventory.gaps().getLast())
                .extracting(BundleGap::resource, BundleGap::namespace)
                .containsExactly("", "");
    }

    @Test
    void linkIsNotFollowedAndWhatItPromisesIsUnknown() throws IOException {
        TarArchiveEntry link = new TarArchiveEntry("nodes.yaml", TarConstants.LF_SYMLINK);
        link.setLinkName(Files.writeString(folder.resolve("n"), NODE).toString());
        ByteArrayOutputStream tar = new ByteArrayOutputStream();
        tar.write(header(link));
        tar.write(new byte[1024]);

        BundleInventory read =
                read(Files.write(folder.resolve("a.tar"), tar.toByteArray()), 1 << 20);

        assertThat(objects).isEmpty();
        assertThat(read.gaps()).singleElement().asString().contains("nodes.yaml is empty");
    }
}
