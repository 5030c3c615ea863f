package dev.holdfast.app.fuzz;

import dev.holdfast.cluster.Dump;
import dev.holdfast.cluster.document.DocumentReader;
import dev.holdfast.cluster.document.UnreadableDocumentException;
import dev.holdfast.cluster.storage.StorageProfile;
import dev.holdfast.cluster.storage.StorageProfiles;
import dev.holdfast.status.PolicyReview;
import dev.holdfast.view.ClusterView;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/** Objects as {@code kubectl get -o yaml} or {@code -o json} writes them. */
public final class DumpFuzz {
    private static final long LONGEST = 1 << 20;
    private static final List<StorageProfile> PROFILES = StorageProfiles.with(List.of());

    private DumpFuzz() {}

    /** Jazzer calls this before its clock starts. */
    public static void fuzzerInitialize() throws IOException {
        Corpus.loadClasses("dump", DumpFuzz::fuzzerTestOneInput);
    }

    /** A dump is refused with its place, or becomes a view. */
    public static void fuzzerTestOneInput(byte[] dump) {
        Dump read =
                Dump.of(
                        sink -> {
                            try {
                                DocumentReader.read(
                                        new ByteArrayInputStream(dump), "input", LONGEST, sink);
                            } catch (UnreadableDocumentException _) {
                                // This is the answer to most inputs.
                            }
                        },
                        PROFILES,
                        Set.of());
        ClusterView view = read.view();
        view.forEachPolicy(members -> new PolicyReview(view).of(members));
    }
}
