package dev.holdfast.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeKitTest {
    @TempDir private Path scripts;

    @Test
    void aMachineThatCannotRunRealNodesSaysWhatItLacks() throws IOException {
        build("echo real nodes need root >&2; exit 3");

        assertThat(NodeKit.search(scripts))
                .isEqualTo(new NodeKit.Search.Missing("real nodes need root"));
    }

    @Test
    void aBuildThatFailsIsAnErrorAndSkipsNothing() throws IOException {
        build("echo disk full >&2; exit 1");

        assertThatThrownBy(() -> NodeKit.search(scripts)).hasMessageContaining("disk full");
    }

    private void build(String text) throws IOException {
        Path script = Files.writeString(scripts.resolve("build"), "#!/bin/sh\n" + text + "\n");
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwxr-xr-x"));
    }
}
