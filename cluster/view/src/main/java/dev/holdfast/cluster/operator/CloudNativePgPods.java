package dev.holdfast.cluster.operator;

import dev.holdfast.cluster.document.Field;
import dev.holdfast.cluster.operator.PodTemplate.Claim;
import dev.holdfast.view.PodState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Predicts the pods and claims that CloudNativePG makes of a Cluster resource, for a dry run of
 * applying it. The operator uses no StatefulSet: it numbers the instances itself, and chooses by
 * their state which to remove in a scale-down. This class follows {@code pkg/specs/pods.go} of
 * cloudnative-pg/cloudnative-pg.
 *
 * <p>Members without a pod are removed first, then the last Ready standbys. Not modelled: {@code
 * cnpg.io/podPatch}, hibernation while instances run, a supervised update, and a new major version.
 */
final class CloudNativePgPods {
    static final String CLUSTER = "Cluster.postgresql.cnpg.io";

    private static final String NAME = "cnpg.io/cluster";
    private static final String ROLE = "cnpg.io/podRole";

    private static final Pattern MAJOR = Pattern.compile("^[^@]*:([0-9]+)[^/@]*(@.*)?$");

    private CloudNativePgPods() {}

    /**
     * Records the instances that a Cluster asks for in the plan. {@code unknown} notes a setting
     * whose effect the plan cannot predict.
     */
    static void reconcile(Map<?, ?> resource, OperatorPlan reconciler) {
        Field cluster = Field.root(resource);
        String name = reconciler.name();
        Field annotations = cluster.at("metadata").at("annotations");
        if (annotations.at("cnpg.io/podPatch").isPresent()) {
            reconciler.unknown("the annotation cnpg.io/podPatch is not checked");
        }
        SortedMap<Integer, PodState> running = reconciler.numbered(name, Map.of(NAME, name));
        boolean hibernates = "on".equals(annotations.at("cnpg.io/hibernation").value());
        if (hibernates && running.isEmpty()) {
            reconciler.assume(
                    "Cluster %s hibernates. It is planned as it would be when it wakes."
                            .formatted(name));
        } else if (hibernates) {
            reconciler.unknown("the annotation cnpg.io/hibernation stops all instances");
        }
        int instances = reconciler.count(cluster.at("spec").at("instances"), 1);
        reconciler.pool(
                new PodState.Owner("Cluster", name),
                running,
                serials(running, reconciler.idleClaims(name), instances),
                template(name, cluster.at("spec")));
        if (reconciler.replacesPods()
                && cluster.at("spec").at("primaryUpdateStrategy").text().equals("supervised")) {
            reconciler.unknown(
                    "with primaryUpdateStrategy: supervised, the update ends only when somebody promotes a standby");
        }
        Optional<String> wanted =
                Optional.ofNullable(cluster.at("spec").at("imageCatalogRef").at("major").value())
                        .map(Object::toString)
                        .or(() -> major(cluster.at("spec").at("imageName").text()));
        running.values().stream()
                .flatMap(pod -> pod.software().containers().stream().limit(1))
                .flatMap(container -> major(container.image()).stream())
                .filter(now -> wanted.isPresent() && !wanted.get().equals(now))
                .forEach(now ->
                        reconciler.unknown(
                                "the change from PostgreSQL %s to %s stops all instances, and removes the standbys"
                                        .formatted(now, wanted.orElseThrow())));
    }

    /** Returns the major version with which an image's tag begins. */
    private static Optional<String> major(String image) {
        return MAJOR.matcher(image).results().map(found -> found.group(1)).findFirst();
    }

    /**
     * Returns the serial numbers of the instances after the change. An instance whose pod is gone
     * comes back on its claim, and is the first to be removed. Then the last standbys that are
     * Ready go. A new instance gets the lowest free number.
     *
     * @param idle the serial numbers of the claims that have no pod
     */
    private static Set<Integer> serials(
            SortedMap<Integer, PodState> running, List<Integer> idle, int instances) {
        List<Integer> known = new ArrayList<>(running.keySet());
        idle.stream().filter(serial -> !running.containsKey(serial)).forEach(known::add);
        known.sort(
                Comparator.comparingInt((Integer serial) -> turnToGo(running.get(serial)))
                        .thenComparing(Comparator.naturalOrder()));
        TreeSet<Integer> serials =
                new TreeSet<>(known.subList(0, Math.min(instances, known.size())));
        for (int serial = 1; serials.size() < instances; serial++) {
            serials.add(serial);
        }
        return serials;
    }

    /**
     * Ranks an instance for a scale-down. The highest rank is removed first, and the primary last.
     */
    private static int turnToGo(@Nullable PodState pod) {
        if (pod == null) {
            return 3;
        }
        if (Stream.of("cnpg.io/instanceRole", "role")
                .anyMatch(label -> "primary".equals(pod.labels().get(label)))) {
            return 0;
        }
        return pod.ready() ? 2 : 1;
    }

    private static PodTemplate template(String name, Field spec) {
        PodTemplate pod = new PodTemplate();
        pod.labels().putAll(spec.at("inheritedMetadata").at("labels").texts());
        pod.labels().putAll(Map.of(NAME, name, ROLE, "instance"));
        pod.container("postgres", spec.at("resources"));
        pod.copy(spec, "topologySpreadConstraints", "priorityClassName", "schedulerName");
        affinity(pod, name, spec.at("affinity"));
        claim(pod, "pgdata", "", spec.at("storage"));
        if (spec.at("walStorage").isPresent()) {
            claim(pod, "pg-wal", "-wal", spec.at("walStorage"));
        }
        for (Field tablespace : spec.at("tablespaces").items()) {
            String called = tablespace.at("name").requiredText().toLowerCase(Locale.ROOT);
            String volume = "tbs-" + called.replaceAll("[_$]", "-");
            claim(pod, volume, "-" + volume, tablespace.at("storage"));
        }
        return pod;
    }

    /**
     * Applies the Cluster's {@code spec.affinity} to the pod. By default the instances only prefer
     * to be apart, which excludes no node.
     */
    private static void affinity(PodTemplate pod, String name, Field given) {
        pod.copy(given, "nodeSelector", "tolerations");
        pod.set(PodTemplate.fields(given.at("nodeAffinity")), "affinity", "nodeAffinity");
        pod.set(PodTemplate.fields(given.at("additionalPodAffinity")), "affinity", "podAffinity");
        List<Object> apart = new ArrayList<>();
        Field enabled = given.at("enablePodAntiAffinity");
        if ((!enabled.isPresent() || enabled.flag())
                && given.at("podAntiAffinityType").text().equals("required")) {
            List<Object> instances = List.of(in(NAME, name), in(ROLE, "instance"));
            apart.add(
                    Map.of(
                            "labelSelector",
                            Map.of("matchExpressions", instances),
                            "topologyKey",
                            given.at("topologyKey")
                                    .nonEmptyText()
                                    .orElse("kubernetes.io/hostname")));
        }
        apart.addAll(
                PodTemplate.items(given.at("additionalPodAntiAffinity").at(PodTemplate.REQUIRED)));
        pod.set(apart, "affinity", "podAntiAffinity", PodTemplate.REQUIRED);
    }

    private static Object in(String key, String value) {
        return Map.of("key", key, "operator", "In", "values", List.of(value));
    }

    private static void claim(PodTemplate pod, String volume, String suffix, Field storage) {
        Field template = storage.at("pvcTemplate");
        Field own = storage.at("storageClass");
        Field storageClass = own.isPresent() ? own : template.at("storageClassName");
        pod.claims()
                .add(
                        Claim.of(volume, name -> name + suffix, storageClass, template)
                                .sized(storage.at("size")));
    }
}
