package dev.holdfast.cluster.bundle;

import dev.holdfast.cluster.document.UnreadableDocumentException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * One file of a folder or an archive that is read as a dump. Its names are only text: nothing is
 * opened or written by them, so a hostile path in an archive does no harm.
 *
 * @param name what messages call the file
 * @param path the file's path with slashes, beginning with the name of the folder or archive
 */
record BundleFile(String name, String path, Content content) {
    static final String NONE = "has no .yaml, .yml or .json file, nor one with .gz";

    /** Where {@code kubectl cluster-info dump} writes the logs of a pod. */
    static final String LOGS = "logs.txt";

    private static final Pattern DOCUMENT = Pattern.compile("\\.(yaml|yml|json)(\\.gz)?\\z");

    /** The bytes, which can be opened once. */
    interface Content {
        InputStream open() throws IOException;
    }

    /** Receives the files of a folder or an archive one by one. */
    interface Visitor {
        void visit(BundleFile entry) throws UnreadableDocumentException;
    }

    /** Whether a file of this path is looked at. macOS puts a {@code ._NAME} beside each file. */
    static boolean isRead(String path) {
        String file = path.substring(path.lastIndexOf('/') + 1);
        return !file.startsWith("._")
                && (DOCUMENT.matcher(file.toLowerCase(Locale.ROOT)).find()
                        || file.equals(CollectionErrors.OF_RANCHER)
                        || file.equals(LOGS));
    }
}
