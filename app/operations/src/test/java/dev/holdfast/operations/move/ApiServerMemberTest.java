package dev.holdfast.operations.move;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.exit.CommandFailed;
import dev.holdfast.operations.move.MemberApi.Notes;
import dev.holdfast.policy.WellKnown;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is written on the StatefulSet about member 2. */
final class ApiServerMemberTest {
    private static Map<String, @Nullable String> written(String parked, boolean parks)
            throws CommandFailed {
        return ApiServerMember.annotations(
                new ObjectMetaBuilder().addToAnnotations(WellKnown.PARKED, parked).build(),
                new ApiServerMember.Ordinal("db", 2),
                new Notes(parks, Optional.empty()));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "''|true|2",
                "0,4-5|true|0,4-5,2",
                "0-5|false|0-1,3-5",
                "0,2|false|0",
                "2|false|"
            })
    void otherParkedMembersStayParked(String before, boolean parks, String after)
            throws CommandFailed {
        assertThat(written(before, parks)).containsEntry(WellKnown.PARKED, after);
    }

    @Test
    void anAnnotationThatCannotBeReadIsNeverOverwritten() throws CommandFailed {
        assertThatThrownBy(() -> written("db-1", true)).hasMessageContaining("correct it");
        assertThat(written("db-1", false)).doesNotContainKey(WellKnown.PARKED);
    }
}
