package dev.holdfast.cluster.bundle;

import dev.holdfast.cluster.document.UnreadableDocumentException;
import java.io.IOException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds the files below a directory that may belong to a dump, and visits them sorted by path, so
 * that the result does not depend on the file system. Links are followed.
 */
final class Folder extends SimpleFileVisitor<Path> {
    private final Map<Path, BundleFile.Content> found = new TreeMap<>();

    private Folder() {}

    /**
     * Visits the files. A subdirectory that cannot be listed is visited as a file that cannot be
     * opened.
     */
    static void read(Path directory, BundleFile.Visitor visitor)
            throws UnreadableDocumentException {
        Folder folder = new Folder();
        try {
            Files.walkFileTree(
                    directory, Set.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, folder);
        } catch (IOException e) {
            throw new UnreadableDocumentException(directory.toString(), "cannot be listed: " + e);
        }
        if (folder.found.isEmpty()) {
            throw new UnreadableDocumentException(directory.toString(), BundleFile.NONE);
        }
        String top = String.valueOf(directory.toAbsolutePath().normalize().getFileName());
        for (Map.Entry<Path, BundleFile.Content> file : folder.found.entrySet()) {
            String path = top + "/" + directory.relativize(file.getKey());
            visitor.visit(
                    new BundleFile(
                            file.getKey().toString(), path.replace('\\', '/'), file.getValue()));
        }
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
        // A pipe would block. A link that leads nowhere is a file that cannot be read.
        if (!attributes.isOther() && BundleFile.isRead(file.getFileName().toString())) {
            found.put(file, () -> Files.newInputStream(file));
        }
        return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFileFailed(Path file, IOException failure) {
        if (!(failure instanceof FileSystemLoopException)) {
            found.put(
                    file,
                    () -> {
                        throw failure;
                    });
        }
        return FileVisitResult.CONTINUE;
    }
}
