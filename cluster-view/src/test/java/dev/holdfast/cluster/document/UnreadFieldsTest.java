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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

    @ParameterizedTest
    @ValueSource(
            strings = {
                "env:\n- unread\n-\n  a: unread\nb: c",
                "env:\n  - unread\n\n# comment\n  - unread\nb: c",
                "env: 'unread\n  b: unread'\nb: c",
                "containers:\n- env:\n  - unread\n  b: c\n- env: unread\n- b: d\n  env: unread",
                "containers:\n  - env:\n      - unread\n    b: c",
                "a: |+\n  env: text\n\nenv:\n  b: unread\nc: d",
                "a: |\n  text\nenv: |\n  unread\n  # more\nc: d",
                "containers: |\n  env: text",
                "containers:\n  |\n  env: text",
                "containers:\n- 'a\n  env: text'",
                "containers:\n-\n  env: a\n  b: c",
                "env: [\n  a\n]\nb: c",
                "env: only",
                "a:\n  env: b\nenvironment: c",
                "env:\n  a: unread\n-b: c"
            })
    void emptiedLinesChangeNeitherObjectsNorTheirLineNumbers(String spec) throws IOException {
        String items = (POD + spec.indent(4)).repeat(2);

        String emptied = UnreadLines.emptied(items, UNREAD);

        assertThat(emptied).doesNotContain("unread");
        assertThat(read(emptied)).hasSize(2).isEqualTo(read(items));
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
