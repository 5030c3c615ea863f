package dev.holdfast.replica;

import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Infers from a member's pod and claims whether it has ever served. Kubernetes keeps no history, so
 * the creation times must tell: a claim that is much older than its pod was used by an earlier pod.
 *
 * @param pod null if the member has no pod
 * @param claims the member's claims that are in the view
 */
public record MemberHistory(@Nullable PodState pod, List<ClaimState> claims) {
    /** Objects that a controller makes in one go are at most so many seconds apart. */
    private static final int CREATED_TOGETHER_SECONDS = 30;

    /**
     * Looks up a member by name. If it has no pod, its claims are the unused ones whose names end
     * with the member's.
     */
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
     * Returns whether the member certainly never served from its present volumes. It may have had
     * other volumes before.
     */
    public boolean neverServed() {
        if (pod == null) {
            return claims.stream().noneMatch(MemberHistory::isBound);
        }
        if (wasReady() || claims.size() < pod.claims().size()) {
            return false;
        }
        long created = pod.created();
        // A claim that is as young as the pod had no other pod before.
        return waitsForAVolume()
                || (pod.wasNeverReady()
                        && claims.stream()
                                .allMatch(claim ->
                                        claim.created() > 0
                                                && created > 0
                                                && created - claim.created()
                                                        <= CREATED_TOGETHER_SECONDS));
    }

    /** Whether a bound claim is older than the pod, so that another pod may have served from it. */
    boolean hasOlderVolume() {
        long created = pod == null ? 0 : pod.created();
        return claims.stream()
                .filter(claim -> isBound(claim) && claim.created() > 0)
                .anyMatch(claim -> created - claim.created() > CREATED_TOGETHER_SECONDS);
    }

    /** Returns whether the member has claims, and none of them is bound. */
    public boolean waitsForAVolume() {
        return !claims.isEmpty() && claims.stream().noneMatch(MemberHistory::isBound);
    }

    private static boolean isBound(ClaimState claim) {
        return claim.volume().isPresent();
    }

    /**
     * Returns whether this member was recreated, and is not new. A StatefulSet creates its members
     * in order, so a new member cannot be younger than one with a higher ordinal.
     *
     * @param higher a member with a higher ordinal that has served
     */
    boolean isRebuilt(MemberHistory higher) {
        return (created() == 0 || higher.created() == 0)
                ? !waitsForAVolume()
                : created() - higher.created() > CREATED_TOGETHER_SECONDS;
    }

    /** Returns when the member's first claim was created, or else its pod; 0 if unknown. */
    private long created() {
        return claims.stream()
                .mapToLong(ClaimState::created)
                .min()
                .orElse(pod == null ? 0 : pod.created());
    }
}
