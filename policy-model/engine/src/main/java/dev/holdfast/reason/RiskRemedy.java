package dev.holdfast.reason;

import dev.holdfast.policy.WellKnown;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** How a person accepts what a refusal prevents. */
public interface RiskRemedy extends Remedy {

    /**
     * A pod that cannot move may be down until its node is back.
     *
     * @param object the one to annotate, as kubectl names it
     * @param guarded whether the guard decides, which sees no option of a drain
     */
    record AcceptPause(String namespace, String pod, String object, boolean guarded)
            implements RiskRemedy {
        @Override
        public String action() {
            return "if %s may be down until its node is back, %s".formatted(pod, how());
        }

        private String how() {
            return guarded
                    ? "accept that permanently (an enforced policy ignores --accept-pause)"
                    : "give holdfast drain --accept-pause, or accept that permanently";
        }

        @Override
        public Optional<String> command() {
            return Optional.of(Kubectl.annotate(namespace, object, WellKnown.MAY_PAUSE + "=true"));
        }
    }

    /** A pod may stay Pending after a drain. The command is the one that accepts its pause. */
    record AcceptPending(AcceptPause pause) implements RiskRemedy {
        @Override
        public String action() {
            return "if %s may stay Pending, %s".formatted(pause.pod(), pause.how());
        }

        @Override
        public Optional<String> command() {
            return pause.command();
        }
    }

    /**
     * The only copy of some data goes with its pod. The fields are those of {@link AcceptPause}.
     */
    record AcceptLossWithPod(String namespace, String pod, String object, boolean guarded)
            implements RiskRemedy {
        @Override
        public String action() {
            return "if the data of %s may be lost, %saccept that permanently"
                    .formatted(
                            pod,
                            guarded
                                    ? ""
                                    : "give holdfast drain --accept-pause --delete-emptydir-data, or ");
        }

        @Override
        public Optional<String> command() {
            return Optional.of(Kubectl.annotate(namespace, object, WellKnown.DATA + "=none"));
        }
    }

    /**
     * A person deletes a pod whose data nothing proves, which the guard does not prevent.
     *
     * @param check a clause that says what must be true
     */
    record DeleteChecked(String namespace, String pod, String check) implements RiskRemedy {
        @Override
        public String action() {
            return "check in the database that %s, then delete the pod yourself, which gives up its data"
                    .formatted(check);
        }

        @Override
        public Optional<String> command() {
            return Optional.of(Kubectl.delete(namespace, pod));
        }
    }

    /**
     * An update with the strategy {@code Recreate} deletes all copies of some data. The date is
     * GNU's.
     */
    record RecreateEmpty(String namespace, List<String> pods) implements RiskRemedy {
        @Override
        public String action() {
            return "if all data of these pods may be lost, allow their deletion for the next hour";
        }

        @Override
        public Optional<String> command() {
            return Optional.of(
                    ShellCommand.of(
                                    Stream.concat(
                                                    Stream.of(
                                                            "kubectl",
                                                            "-n",
                                                            namespace,
                                                            "annotate",
                                                            "pod"),
                                                    pods.stream())
                                            .toArray(String[]::new))
                            + Remedy.Exempt.FOR_AN_HOUR);
        }
    }

    /**
     * The last copy of some data goes with a node that is replaced.
     *
     * @param pods or their Deployments, {@code namespace/name}
     */
    record AcceptLossWithNode(List<String> pods) implements RiskRemedy {
        @Override
        public String action() {
            return "if that data may be lost for good, give holdfast drain "
                    + ShellCommand.of("--accept-data-loss", String.join(",", pods));
        }
    }

    /**
     * Nothing shows that other members have the data of a disk, or that a hostPath which was left
     * has none, so a person must check that.
     *
     * @param database the key of its policy, or {@code namespace/name} of the workload
     * @param check a clause that says what must be true
     * @param queryFailed whether a query of the database has failed, which may pass
     */
    record TrustDatabase(String database, String check, boolean queryFailed) implements RiskRemedy {
        /** Returns those of some remedies that are of this kind. */
        public static Stream<TrustDatabase> among(List<Remedy> remedies) {
            return remedies.stream()
                    .filter(TrustDatabase.class::isInstance)
                    .map(TrustDatabase.class::cast);
        }

        @Override
        public String action() {
            return "%scheck that %s, then run the command again with %s"
                    .formatted(
                            queryFailed ? "let the query succeed; or " : "",
                            check,
                            ShellCommand.of("--trust", database));
        }
    }
}
