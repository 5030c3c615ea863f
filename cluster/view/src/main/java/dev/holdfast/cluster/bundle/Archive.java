package dev.holdfast.cluster.bundle;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.holdfast.cluster.document.ByteLimit;
import dev.holdfast.cluster.document.DocumentReader;
import dev.holdfast.cluster.document.UnreadableDocumentException;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Support bundles and backups come as tar or zip archives, which may be damaged or made to expand
 * without end. This class hands the files of one archive to a visitor, within limits on their
 * number, names and size. Nothing is written to disk, no link is followed, and an archive inside
 * the archive is not opened.
 */
final class Archive {
    static final int MAX_ENTRIES = 250_000;

    /** Limits a tar header, because the library keeps a name in memory however long it is. */
    private static final int LONGEST_HEADER = 1 << 18;

    /** Limits a file's name, because each is kept and searched. No real bundle has longer ones. */
    private static final int LONGEST_NAME = 1024;

    private static final int BLOCK = 512;

    private final String name;
    private final long maxBytes;
    private final BundleFile.Visitor visitor;
    private long expanded;
    private boolean empty = true;

    /**
     * @param maxBytes the most that the whole archive may expand to
     */
    Archive(String name, long maxBytes, BundleFile.Visitor visitor) {
        this.name = name;
        this.maxBytes = maxBytes;
        this.visitor = visitor;
    }

    /** Whether a file is a tar archive, judged by its first bytes with one character for each. */
    static boolean isTar(String start) {
        return start.startsWith("ustar\0", 257) || start.startsWith("ustar  \0", 257);
    }

    static boolean isZip(String start) {
        return start.startsWith("PK\3\4") || start.startsWith("PK\5\6");
    }

    /**
     * Visits the files of a tar stream. The limit on the stream alternates: {@link #LONGEST_HEADER}
     * more bytes while a header is read, and {@code maxBytes} in all while contents are.
     */
    void readTar(InputStream in) throws IOException {
        ByteLimit bytes = new ByteLimit(in, LONGEST_HEADER);
        try (TarArchiveInputStream tar = new TarArchiveInputStream(bytes, "UTF-8")) {
            long end = 0;
            long stated = 0;
            for (int entries = 1; ; entries++) {
                @Nullable TarArchiveEntry entry = tar.getNextEntry();
                if (entry == null) {
                    break;
                }
                requireWithinLimits(entries, entry.getRealSize());
                // The holes of sparse files are not in the stream, and take time all the same.
                stated += entry.getRealSize();
                requireWithinLimits(entries, stated);
                requireWithinLimits(entries, bytes.count() + entry.getRealSize());
                bytes.limit(maxBytes);
                // The unlimited ByteLimit only keeps the tar stream open when a file is closed.
                if (!entry.isDirectory() && BundleFile.isRead(entry.getName())) {
                    visit(entry.getName(), () -> new ByteLimit(tar, Long.MAX_VALUE));
                }
                tar.transferTo(OutputStream.nullOutputStream());
                end = Math.ceilDiv(bytes.count(), BLOCK) * BLOCK;
                bytes.limit(end + LONGEST_HEADER);
            }
            // Read to the end to detect truncation: gzip has its checksum there, and tar a block of
            // zeros.
            bytes.limit(maxBytes);
            bytes.transferTo(OutputStream.nullOutputStream());
            if (bytes.count() < end + BLOCK) {
                throw new EOFException();
            }
        }
        requireFiles();
    }

    void readZip(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            throw new UnreadableDocumentException(
                    name, "a zip archive cannot be read from a pipe: name its file");
        }
        // This character set takes any name.
        try (ZipFile zip = new ZipFile(file.toFile(), ISO_8859_1)) {
            requireWithinLimits(zip.size(), 0);
            List<? extends ZipEntry> entries =
                    zip.stream().filter(entry -> BundleFile.isRead(path(entry))).toList();
            long bytes = 0;
            for (ZipEntry entry : entries) {
                requireWithinLimits(0, entry.getSize());
                bytes += entry.getSize();
                requireWithinLimits(0, bytes);
            }
            for (ZipEntry entry : entries) {
                visit(path(entry), () -> checked(zip.getInputStream(entry), entry.getCrc()));
            }
        }
        requireFiles();
    }

    /** Returns an entry's path with slashes. Some Windows programs write backslashes. */
    private static String path(ZipEntry entry) {
        return entry.getName().replace('\\', '/');
    }

    /** Verifies an entry's checksum at its end, which {@link ZipFile} does not do. */
    private static InputStream checked(InputStream in, long checksum) {
        return new CheckedInputStream(in, new CRC32()) {
            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                int read = super.read(bytes, offset, length);
                if (read < 0 && getChecksum().getValue() != checksum) {
                    throw new IOException("has a wrong checksum: the archive is damaged");
                }
                return read;
            }
        };
    }

    private void visit(String path, BundleFile.Content content) throws IOException {
        if (path.length() > LONGEST_NAME) {
            throw pastLimit("has a name of more than the allowed " + LONGEST_NAME + " characters");
        }
        empty = false;
        String whole = name + "/" + (path.startsWith("./") ? path.substring(2) : path);
        String place = name.replace('/', ' ') + whole.substring(name.length());
        try (InputStream packed = content.open()) {
            InputStream plain;
            try {
                plain = DocumentReader.plain(packed);
            } catch (IOException e) {
                // The visitor gets the failure when it opens the file, as for any unreadable file.
                visitor.visit(
                        new BundleFile(
                                whole,
                                place,
                                () -> {
                                    throw e;
                                }));
                return;
            }
            // A stated size may be false, and a file may be compressed once more.
            ByteLimit bytes = new ByteLimit(plain, maxBytes - expanded);
            visitor.visit(new BundleFile(whole, place, () -> bytes));
            expanded += bytes.count();
            requireWithinLimits(0, expanded);
        }
    }

    private void requireWithinLimits(int entries, long bytes) throws UnreadableDocumentException {
        if (entries > MAX_ENTRIES) {
            throw pastLimit("has more than the allowed " + MAX_ENTRIES + " entries");
        }
        if (bytes > maxBytes) {
            throw pastLimit("expands to more than the allowed " + maxBytes + " bytes");
        }
    }

    private UnreadableDocumentException pastLimit(String limit) {
        return new UnreadableDocumentException(
                name, limit + "; if you trust the archive, unpack it and name the folder");
    }

    private void requireFiles() throws UnreadableDocumentException {
        if (empty) {
            throw new UnreadableDocumentException(name, BundleFile.NONE);
        }
    }
}
