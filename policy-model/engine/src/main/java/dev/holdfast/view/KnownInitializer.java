package dev.holdfast.view;

import dev.holdfast.policy.LabelSelector;
import dev.holdfast.policy.LabelSelector.Operator;
import dev.holdfast.policy.LabelSelector.Requirement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The pods by which well-known operators choose a member's place before that member exists. A role
 * without {@code initializers} places them as that member. They never count as members themselves.
 *
 * <p>Each constant belongs to a built-in preset, and a test compares the two. They are not read
 * from the presets, because the first such pod comes before there is a database to recognize.
 *
 * @param title names these pods in a message
 * @param databaseKey the label whose value tells one database from another
 * @param memberLabel the label that only the members have
 * @param ownLabel a label that only these pods have
 */
public record KnownInitializer(
        String title,
        String databaseKey,
        Map.Entry<String, String> memberLabel,
        Map.Entry<String, String> ownLabel) {
    /** A Job that fills an instance's claims: {@code pkg/specs/jobs.go} of CloudNativePG. */
    public static final KnownInitializer CLOUD_NATIVE_PG_JOB =
            new KnownInitializer(
                    "CloudNativePG's Jobs",
                    "cnpg.io/cluster",
                    Map.entry("cnpg.io/podRole", "instance"),
                    Map.entry("cnpg.io/jobRole", "join"));

    /**
     * The pod that finds a node for a Ceph monitor: {@code scheduleMonitor} of Rook. Rook gives it
     * 150 s and then makes a new one, so it never waits for a better node.
     */
    public static final KnownInitializer CANARY =
            new KnownInitializer(
                    "the monitors' canary pods",
                    "app",
                    Map.entry("mon_daemon", "true"),
                    Map.entry("mon_canary", "true"));

    /**
     * The Job that first mounts the PVC of a Ceph OSD: {@code makeJob} in Rook's {@code
     * osd/provision_spec.go}.
     */
    public static final KnownInitializer DISK_PREPARATION =
            new KnownInitializer(
                    "the Jobs that prepare disks",
                    "rook_cluster",
                    Map.entry("app", "rook-ceph-osd"),
                    Map.entry("app", "rook-ceph-osd-prepare"));

    /** Those that are Jobs, and mount the member's PVC. */
    public static final List<KnownInitializer> JOBS =
            List.of(CLOUD_NATIVE_PG_JOB, DISK_PREPARATION);

    public static boolean isCanary(PodState pod) {
        return pod.labels().containsKey(CANARY.ownLabel.getKey())
                && pod.labels().containsKey(CANARY.databaseKey);
    }

    /** Returns which of the known initializers a pod is. */
    public static Optional<KnownInitializer> of(PodState pod) {
        if (isCanary(pod)) {
            return Optional.of(CANARY);
        }
        return !pod.isOwnedBy("Job") || pod.claims().isEmpty()
                ? Optional.empty()
                : JOBS.stream().filter(job -> job.selector().matches(pod.labels())).findFirst();
    }

    /**
     * Selects these pods, by their labels alone. A label that the members have too is compared by
     * its value.
     */
    public LabelSelector selector() {
        Requirement own =
                ownLabel.getKey().equals(memberLabel.getKey())
                        ? new Requirement(
                                ownLabel.getKey(), Operator.In, List.of(ownLabel.getValue()))
                        : new Requirement(ownLabel.getKey(), Operator.Exists, List.of());
        return new LabelSelector(
                Map.of(), List.of(new Requirement(databaseKey, Operator.Exists, List.of()), own));
    }

    /**
     * Whether the operator starts these pods for all new members at once, so that each must count
     * the others.
     */
    public boolean comeTogether() {
        return !equals(CLOUD_NATIVE_PG_JOB);
    }

    /** Returns the initializer that chooses the place of a member with these labels. */
    public static Optional<KnownInitializer> ofMember(Map<String, String> labels) {
        return Stream.concat(Stream.of(CANARY), JOBS.stream())
                .filter(known -> labels.entrySet().contains(known.memberLabel))
                .findFirst();
    }

    /** Returns the labels of the member whose place a pod with these labels chooses. */
    public Map<String, String> memberLabels(Map<String, String> ofInitializer) {
        return replaced(ofInitializer, ownLabel, memberLabel);
    }

    /** Returns the labels of the pod that chooses the place of a member with these labels. */
    Map<String, String> initializerLabels(Map<String, String> ofMember) {
        return replaced(ofMember, memberLabel, ownLabel);
    }

    private static Map<String, String> replaced(
            Map<String, String> labels,
            Map.Entry<String, String> old,
            Map.Entry<String, String> with) {
        Map<String, String> changed = new HashMap<>(labels);
        changed.remove(old.getKey());
        changed.put(with.getKey(), with.getValue());
        return changed;
    }

    /** Whether a member is of the same database as a pod with these labels. */
    boolean isOfSameDatabase(PodState member, Map<String, String> ofInitializer) {
        return ofMember(member.labels()).equals(Optional.of(this))
                && Objects.equals(member.labels().get(databaseKey), ofInitializer.get(databaseKey));
    }
}
