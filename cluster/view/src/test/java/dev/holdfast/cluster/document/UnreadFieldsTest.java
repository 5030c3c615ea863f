package dev.holdfast.cluster.document;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.kube.UnreadFields;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class UnreadFieldsTest {
    private static final UnreadFields UNREAD =
            UnreadFields.of("Pod.spec env\nPod.spec.containers env");
    private static final String POD = "- apiVersion: v1\n  kind: Pod\n  spec:\n";

    @Test
    void fieldsAreLeftOutOfTheirKindAndGroupOnly() throws IOException {
        String pod = POD + "    env: [a]\n    b: {env: c}\n";

        assertThat(read(pod + pod.replace("Pod", "Node") + pod.replace("v1", "x/v1")))
                .containsExactly(
                        "2 {b={env=c}}", "7 {env=[a], b={env=c}}", "12 {env=[a], b={env=c}}");
    }

    private static List<String> read(String items) throws IOException {
        List<String> specs = new ArrayList<>();
        byte[] list = ("items:\n" + items + "kind: List\n").getBytes(UTF_8);
        DocumentReader.read(
                new ByteArrayInputStream(list),
                "list",
                Long.MAX_VALUE,
                new ObjectSink() {
                    @Override
                    public void accept(Map<String, Object> object, String file, int line) {
                        specs.add(line + " " + object.get("spec"));
                    }

                    @Override
                    public UnreadFields unread() {
                        return UNREAD;
                    }
                });
        return specs;
    }
}
