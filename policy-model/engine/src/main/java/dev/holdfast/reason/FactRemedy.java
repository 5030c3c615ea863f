package dev.holdfast.reason;

import dev.holdfast.policy.WellKnown;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** What tells Holdfast a fact that it lacks. */
public interface FactRemedy extends Remedy {
    /**
     * Nothing says where volumes are stored.
     *
     * @param kind of the object that can say it: {@code StorageClass} or {@code PersistentVolume}
     */
    record DescribeStorage(String kind, String name) implements FactRemedy, PolicyRemedy {
        @Override
        public String action() {
            return "if the storage outlives every node and zone of this cluster (a NAS, an external Ceph), set volume.copies: 0 in a policy, or say so on %s %s"
                    .formatted(kind, name);
        }

        @Override
        public Optional<String> command() {
            return Optional.of(
                    ShellCommand.of(
                            "kubectl",
                            "annotate",
                            kind.toLowerCase(Locale.ROOT),
                            name,
                            "--overwrite",
                            WellKnown.STORED + "=" + WellKnown.STORED_OUTSIDE,
                            Kubectl.FIELD_MANAGER));
        }
    }

    /**
     * A hostPath may be a mount of network storage, which nothing in Kubernetes shows.
     *
     * @param workload as kubectl names it
     */
    record DescribeHostPath(String namespace, String workload) implements FactRemedy {
        @Override
        public String action() {
            return "if its hostPaths are network storage that outlives the node, say so";
        }

        @Override
        public Optional<String> command() {
            return Optional.of(
                    Kubectl.annotate(
                            namespace,
                            workload,
                            WellKnown.STORED + "=" + WellKnown.STORED_OUTSIDE));
        }
    }

    /** A claim of a member, or its volume, was not read. */
    record ReadClaim(String namespace, String claim) implements FactRemedy {
        @Override
        public String action() {
            return "add pvc and pv to the dump, or check that PVC " + claim + " is there and bound";
        }

        @Override
        public Optional<String> command() {
            return Optional.of(Kubectl.of(namespace, "get", "pvc", claim));
        }
    }

    /** A node lacks the label of a failure domain. */
    record LabelNode(String node, String key) implements FactRemedy {
        @Override
        public String action() {
            return "give node " + node + " its label";
        }

        @Override
        public Optional<String> command() {
            return Optional.of(ShellCommand.of("kubectl", "label", "node", node, key + "=VALUE"));
        }
    }

    /** A member lacks labels that name its replica group. */
    record LabelPod(String namespace, String pod, List<String> keys) implements FactRemedy {
        @Override
        public String action() {
            return "label " + pod + " with its replica group";
        }

        @Override
        public Optional<String> command() {
            String[] labels = keys.stream().map(key -> key + "=VALUE").toArray(String[]::new);
            return Optional.of(
                    Kubectl.of(namespace, "label", "pod", pod) + " " + ShellCommand.of(labels));
        }
    }
}
