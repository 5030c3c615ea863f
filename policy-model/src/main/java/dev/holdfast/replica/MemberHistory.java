package dev.holdfast.replica;

import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a member's pod and claims tell about its past.
 *
 * @param pod null where the member has none
 * @param claims those that are known
 */
public record MemberHistory(@Nullable PodState pod, List<ClaimState> claims) {
    /** Objects that a controller makes in one go are at most so many seconds apart. */
    private static final int TOGETHER = 30;

    /** Of the member of this name. The claims of one without a pod end with its name. */
    public static MemberHistory of(ClusterView view, String namespace, String name) {
        @Nullable PodState pod = view.pod(namespace, name);
        List<ClaimState> claims = new ArrayList<>();
        if (pod == null) {
            claims.addAll(view.idleClaims(namespace));
            claims.removeIf(
                    claim -> !claim.name().equals(name) && !claim.name().endsWith("-" + name));
        } else {
            for (PodState.Mount mount : pod.claims()) {
                @Nullable ClaimState claim = view.claim(namespace, mount.claim());
                if (claim != null) {
                    claims.add(claim);
                }
            }
        }
        return new MemberHistory(pod, claims);
    }

    /**
     * The pods of a member's controller that have a claim, and have failed or succeeded; sorted.
     */
    public static List<PodState> endedSiblings(ClusterView view, PodState member) {
        return view.pods(member.namespace()).stream()
                .filter(pod ->
                        pod.finished()
                                && !pod.claims().isEmpty()
                                && pod.owner().isPresent()
                                && pod.owner().equals(member.owner()))
                .sorted(Comparator.comparing(PodState::name))
                .toList();
    }

    /** Whether its pod is Ready, or is known to have been. */
    public boolean wasReady() {
        return pod != null && pod.past() == PodState.Past.WAS_READY;
    }

    /**
     * Whether it shows that it never served from the volumes that it has now. It may have had
     * others.
     */
    public boolean neverServed() {
        if (pod == null) {
            return claims.stream().noneMatch(MemberHistory::isBound);
        }
        if (wasReady() || claims.size() < pod.claims().size()) {
            return false;
        }
        boolean neverReady = pod.node().isEmpty() || pod.past() == PodState.Past.NEVER_READY;
        long created = pod.created();
        // A claim that is as young as the pod had no other pod before.
        return waitsForAVolume()
                || (neverReady
                        && claims.stream()
                                .allMatch(claim ->
                                        claim.created() > 0
                                                && created > 0
                                                && created - claim.created() <= TOGETHER));
    }

    /** Whether a bound claim is older than the pod, so that another pod may have served from it. */
    boolean hasOlderVolume() {
        long created = pod == null ? 0 : pod.created();
        return claims.stream()
                .filter(claim -> isBound(claim) && claim.created() > 0)
                .anyMatch(claim -> created - claim.created() > TOGETHER);
    }

    /** Whether it has claims, and none is bound. */
    public boolean waitsForAVolume() {
        return !claims.isEmpty() && claims.stream().noneMatch(MemberHistory::isBound);
    }

    private static boolean isBound(ClaimState claim) {
        return claim.volume().isPresent();
    }

    /**
     * Whether it was recreated, given that a member with a higher ordinal has served. A StatefulSet
     * makes its members in order, so a new one is no younger than those after it.
     */
    boolean isRebuilt(MemberHistory higher) {
        return (created() == 0 || higher.created() == 0)
                ? !waitsForAVolume()
                : created() - higher.created() > TOGETHER;
    }

    /** When its first claim was made, or else its pod; 0 when unknown. */
    private long created() {
        return claims.stream()
                .mapToLong(ClaimState::created)
                .min()
                .orElse(pod == null ? 0 : pod.created());
    }
}
