package dev.holdfast.reason;

import dev.holdfast.policy.WellKnown;

/** The commands that refusals and advice name, ready for a shell. */
public final class Kubectl {
    /** kubectl 1.33 waits forever if a successor has the name by the time its watch begins. */
    private static final String NO_WAIT = " --wait=false";

    /**
     * Flux removes the labels and annotations of kubectl's own field managers from the objects that
     * it applies, and keeps those of other managers.
     */
    public static final String FIELD_MANAGER = "--field-manager=holdfast-user";

    /** Ends the advice to change a field that a manifest sets. No field manager makes that last. */
    public static final String OR_COMMIT = " (under Flux or Argo CD, commit this change instead)";

    private Kubectl() {}

    /** A verb on one object of a namespace. */
    public static String of(String namespace, String verb, String resource, String name) {
        return ShellCommand.of("kubectl", verb, resource, name, "-n", namespace);
    }

    /** Lists the reports of a namespace, with their ages and failures. */
    public static String reports(String namespace) {
        return ShellCommand.of("kubectl", "get", "datareports", "-n", namespace);
    }

    /** Lets a node take pods. */
    public static String uncordon(String node) {
        return ShellCommand.of("kubectl", "uncordon", node);
    }

    /** Declares a node dead. If the machine still runs, two pods may then write to one volume. */
    public static String fence(String node) {
        return ShellCommand.of(
                "kubectl",
                "taint",
                "node",
                node,
                "node.kubernetes.io/out-of-service=nodeshutdown:NoExecute");
    }

    /** Deletes a pod, so that its owner makes a new one. No guard is asked. */
    public static String delete(String namespace, String pod) {
        return of(namespace, "delete", "pod", pod) + NO_WAIT;
    }

    /** Deletes a pod and its claim, so that its owner makes both again, without the data. */
    public static String deleteWithClaim(String namespace, String pod, String claim) {
        return of(namespace, "delete", "pvc/" + claim, "pod/" + pod) + NO_WAIT;
    }

    /** Lets one claim, and no other, bind a PersistentVolume that is Released. */
    public static String reserveVolume(String volume, String namespace, String claim) {
        return ShellCommand.of(
                "kubectl",
                "patch",
                "pv",
                volume,
                "--type=merge",
                "-p",
                "{\"spec\":{\"claimRef\":{\"namespace\":\"%s\",\"name\":\"%s\",\"uid\":null}}}"
                        .formatted(namespace, claim));
    }

    /** Gives a StatefulSet so many replicas. */
    public static String scale(String namespace, String statefulSet, int replicas) {
        return of(namespace, "scale", "statefulset", statefulSet) + " --replicas=" + replicas;
    }

    /**
     * Parks some members of a StatefulSet and no others.
     *
     * @param ordinals for example {@code 0,3-4}; empty to park none
     */
    public static String park(String namespace, String statefulSet, String ordinals) {
        String annotation = WellKnown.PARKED + (ordinals.isEmpty() ? "-" : "=" + ordinals);
        return of(namespace, "annotate", "statefulset", statefulSet)
                + " "
                + ShellCommand.of("--overwrite", annotation, FIELD_MANAGER);
    }

    /** Sets an annotation of an object such as {@code statefulset/db}. */
    public static String annotate(String namespace, String object, String annotation) {
        return ShellCommand.of(
                "kubectl",
                "annotate",
                "--overwrite",
                object,
                "-n",
                namespace,
                annotation,
                FIELD_MANAGER);
    }
}
