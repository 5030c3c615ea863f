package dev.holdfast.app.whole;

import java.util.ArrayList;
import java.util.List;

/** Pods that one resource makes. All texts are parts of YAML in flow style. */
final class Workload {
    final String kind;
    final String namespace;
    final String name;
    final String image;
    final List<String> volumes = new ArrayList<>();
    final List<String> mounts = new ArrayList<>();
    String labels = "";
    String budget = "";
    boolean claim;
    boolean local;
    boolean pinned;

    /**
     * @param kind of the pods' owner
     * @param key {@code namespace/name}
     */
    Workload(String kind, String key, String image) {
        this.kind = kind;
        this.namespace = key.substring(0, key.indexOf('/'));
        this.name = key.substring(key.indexOf('/') + 1);
        this.image = image;
    }

    static Workload statefulSet(String key, String image) {
        return new Workload("StatefulSet", key, image);
    }

    static Workload deployment(String key, String image) {
        return new Workload("ReplicaSet", key, image);
    }

    static Workload daemonSet(String key, String image) {
        Workload set = new Workload("DaemonSet", key, image);
        return set.labels("app: " + set.name);
    }

    /** Adds labels; {@code ~} stands for the prefix of the recommended ones. */
    Workload labels(String more) {
        labels += (labels.isEmpty() ? "" : ", ") + more.replace("~", "app.kubernetes.io/");
        return this;
    }

    /** Adds the labels that most charts set. */
    Workload chart(String chart, String release) {
        return labels("~name: %s, ~instance: %s, ~managed-by: Helm".formatted(chart, release));
    }

    /** With a PodDisruptionBudget, such as {@code maxUnavailable: 1}. */
    Workload budget(String limit) {
        budget = limit;
        return this;
    }

    /** Each pod has a claim of the cluster's usual class. */
    Workload claim() {
        claim = true;
        return this;
    }

    /** Each pod has a claim on a disk of its node. */
    Workload localClaim() {
        local = true;
        return claim();
    }

    /** Each pod has a nodeSelector for its node. */
    Workload pinned() {
        pinned = true;
        return this;
    }

    Workload emptyDir() {
        return volume("emptyDir: {}");
    }

    Workload configMap(String map) {
        return volume("configMap: {name: %s}".formatted(map));
    }

    Workload hostPaths(String... paths) {
        for (String path : paths) {
            volume("hostPath: {path: '%s'}".formatted(path));
        }
        return this;
    }

    private Workload volume(String source) {
        String volume = "v" + volumes.size();
        volumes.add("{name: %s, %s}".formatted(volume, source));
        mounts.add("{name: %s, mountPath: /%<s}".formatted(volume));
        return this;
    }
}
