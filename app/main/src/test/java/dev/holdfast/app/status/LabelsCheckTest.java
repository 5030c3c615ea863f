package dev.holdfast.app.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.policy.PolicyStatus.Result;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code holdfast status} names the namespaces that a user meant to switch on. */
final class LabelsCheckTest {
    private static List<String> mistakes(String field, String key, String value) {
        return LabelsCheck.mistakes(
                Map.of("metadata", Map.of("name", "db", field, Map.of(key, value))));
    }

    @ParameterizedTest
    @CsvSource({
        "labels, holdfast.dev/protect, true, holdfast.dev/protect=true is invalid",
        "labels, holdfast.dev/locality, best-effort, holdfast.dev/locality=best-effort is invalid",
        "labels, holdfast.io/protect, Enforce, holdfast.io/protect is not holdfast.dev/protect",
        "labels, holdfast.dev/localty, Preferred, holdfast.dev/localty is not holdfast.dev/locality",
        "annotations, holdfast.dev/protect, Enforce, 'holdfast.dev/protect is an annotation, not a label'"
    })
    void namesAMistake(String field, String key, String value, String mistake) {
        Check check = LabelsCheck.of(mistakes(field, key, value)).orElseThrow();

        assertThat(check.result()).isEqualTo(Result.FAIL);
        assertThat(check.text()).contains("db (" + mistake + ")");
    }

    @ParameterizedTest
    @CsvSource({
        "holdfast.dev/protect, Enforce",
        "holdfast.dev/locality, Off",
        "holdfast.dev/data, none",
        "example.com/protect, true",
        "locality, eu"
    })
    void acceptsOtherLabels(String key, String value) {
        assertThat(LabelsCheck.of(mistakes("labels", key, value))).isEmpty();
    }
}
