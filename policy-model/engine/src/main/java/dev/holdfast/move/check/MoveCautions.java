package dev.holdfast.move.check;

import dev.holdfast.policy.Role;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.status.Wording;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.RoleMembers;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;

/** What Holdfast takes on trust when a member's data is deleted, and a person has to check. */
public record MoveCautions(ClusterView view, PodState pod, Instant now) {

    /** Claims that are made within this time of the first began empty together. */
    private static final Duration TOGETHER = Duration.ofMinutes(1);

    /** Sentences about the other members, and about the claims that are deleted. */
    public List<String> ofDeleting(List<ClaimState> claims) {
        List<RoleMembers> roles =
                view.policiesOf(pod).stream()
                        .flatMap(policy -> policy.rolesOf(pod).stream().map(policy.roles()::get))
                        .toList();
        List<String> cautions = new ArrayList<>();
        List<String> young =
                roles.stream().flatMap(role -> mayBeEmpty(role).stream()).distinct().toList();
        if (!young.isEmpty()) {
            cautions.add(
                    "Check first that the database has filled the new volumes of %s: Ready need not mean that."
                            .formatted(Wording.names(young)));
        }
        if (roles.stream().anyMatch(role -> role.role().replication().external() > 0)) {
            cautions.add(
                    "Check first that the members outside this cluster are up and current: Holdfast does not see them.");
        }
        List<String> others =
                claims.stream()
                        .map(ClaimState::name)
                        .filter(claim ->
                                roles.stream().noneMatch(role -> hasData(role.role(), claim)))
                        .toList();
        if (!others.isEmpty()) {
            cautions.add(
                    "Save first what you need of %s: the policy names no data there, so no other member may have it."
                            .formatted(Wording.names(others)));
        }
        return cautions;
    }

    private boolean hasData(Role role, String claim) {
        return DataVolume.of(view, role, pod).stream()
                .anyMatch(data -> data.mount().claim().equals(claim));
    }

    /** The other members with new volumes, where neither a report nor a time to settle tells. */
    private List<String> mayBeEmpty(RoleMembers role) {
        if (role.role().disruption().settleSeconds() > 0) {
            return List.of();
        }
        long first =
                role.all().values().stream()
                        .flatMapToLong(member -> made(role.role(), member))
                        .min()
                        .orElse(0);
        long since =
                Math.max(
                        first + TOGETHER.toSeconds(),
                        now.minus(DataVolume.TIME_TO_FILL).getEpochSecond());
        return role.all().values().stream()
                .filter(other ->
                        !other.name().equals(pod.name())
                                && other.ready()
                                && view.reportsOf(other).isEmpty()
                                && made(role.role(), other).anyMatch(time -> time > since))
                .map(PodState::name)
                .sorted()
                .toList();
    }

    private LongStream made(Role role, PodState member) {
        return DataVolume.of(view, role, member).stream()
                .map(DataVolume::claim)
                .filter(Objects::nonNull)
                .mapToLong(ClaimState::created)
                .filter(time -> time > 0);
    }
}
