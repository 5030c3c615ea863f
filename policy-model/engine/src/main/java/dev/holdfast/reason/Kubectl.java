package dev.holdfast.reason;

import dev.holdfast.policy.WellKnown;

/** The commands that refusals and advice name, ready for a shell. */
public final class Kubectl {
    /** kubectl 1.33 waits forever if a successor has the name by the time its watch begins. */
    private static final String NO_WAIT = " --wait=false";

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
                + ShellCommand.of("--overwrite", annotation);
    }

    /** Sets an annotation of an object such as {@code statefulset/db}. */
    public static String annotate(String namespace, String object, String annotation) {
        return ShellCommand.of(
                "kubectl", "annotate", "--overwrite", object, "-n", namespace, annotation);
    }

    /**
     * Returns the command that switches scheduling on for a Node of Longhorn, which a drain has
     * closed.
     */
    public static String allowReplicas(String namespace, String node) {
        return ShellCommand.of(
                "kubectl",
                "patch",
                "nodes.longhorn.io",
                node,
                "-n",
                namespace,
                "--type=merge",
                "-p",
                "{\"metadata\":{\"annotations\":{\"%s\":null}},\"spec\":{\"allowScheduling\":true}}"
                        .formatted(WellKnown.SCHEDULING_OFF));
    }

    /**
     * Returns the commands that remove a disk from a Node of Longhorn, and add it again with the
     * same settings. Longhorn removes only a disk that is switched off, and refuses the next change
     * until it has seen the removal.
     */
    public static String addDiskAnew(String namespace, String node, String disk) {
        String object = ShellCommand.of("nodes.longhorn.io", node, "-n", namespace);
        String patch = "kubectl patch " + object + " --type=json -p ";
        String path =
                "\"path\":\"/spec/disks/"
                        + disk.replace("~", "~0")
                                .replace("/", "~1")
                                .replace("\\", "\\\\")
                                .replace("\"", "\\\"");
        String switched = "{\"op\":\"add\"," + path + "/allowScheduling\",\"value\":";
        return String.join(
                " && ",
                "disk=$(kubectl get "
                        + object
                        + " "
                        + ShellCommand.of(
                                "-o", "jsonpath={.spec.disks." + disk.replace(".", "\\.") + "}")
                        + ")",
                patch + ShellCommand.of("[" + switched + "false}]"),
                patch + ShellCommand.of("[{\"op\":\"remove\"," + path + "\"}]"),
                "until "
                        + patch
                        + ShellCommand.of("[{\"op\":\"add\"," + path + "\",\"value\":")
                        + "\"$disk\""
                        + ShellCommand.of("}," + switched + "true}]")
                        + "; do sleep 5; done");
    }
}
