package dev.holdfast.reason;

import java.util.Optional;

/** What lets a PodDisruptionBudget allow an eviction. */
public interface BudgetRemedy extends Remedy {
    /** A PodDisruptionBudget allows no eviction while some of its pods are down. */
    record WaitForBudget(String namespace, String budget) implements BudgetRemedy {
        @Override
        public String action() {
            return "wait until more of its pods are Ready";
        }

        @Override
        public Optional<String> command() {
            return Optional.of(Kubectl.of(namespace, "get", "pdb", budget) + " --watch");
        }
    }

    /** A PodDisruptionBudget allows no eviction although all its pods are Ready. */
    record EditBudget(String namespace, String budget) implements BudgetRemedy {
        @Override
        public String action() {
            return "all its pods are Ready, so let it allow more evictions" + Kubectl.OR_COMMIT;
        }

        @Override
        public Optional<String> command() {
            return Optional.of(Kubectl.of(namespace, "edit", "pdb", budget));
        }
    }

    /** A PodDisruptionBudget needs all its pods. An operator may own it, and undo an edit. */
    record LoosenBudget(String namespace, String budget) implements BudgetRemedy {
        @Override
        public String action() {
            return "let the PDB allow one eviction: raise maxUnavailable, lower minAvailable, or run more pods than minAvailable; if an operator owns the PDB, do that in the operator's resource"
                    + Kubectl.OR_COMMIT;
        }

        @Override
        public Optional<String> command() {
            return Optional.of(Kubectl.of(namespace, "edit", "pdb", budget));
        }
    }

    /** A PodDisruptionBudget keeps pods that are not Ready. */
    record EvictUnready(String namespace, String budget) implements BudgetRemedy {
        @Override
        public String action() {
            return "repair its pods, or let the PDB allow the eviction of those that are not Ready"
                    + Kubectl.OR_COMMIT;
        }

        @Override
        public Optional<String> command() {
            String patch = "{\"spec\":{\"unhealthyPodEvictionPolicy\":\"AlwaysAllow\"}}";
            return Optional.of(
                    Kubectl.of(namespace, "patch", "pdb", budget)
                            + " -p "
                            + ShellCommand.of(patch));
        }
    }

    /** An operator keeps a PodDisruptionBudget, and it may be all that guards the last copy. */
    record LeaveToOperator() implements BudgetRemedy {
        @Override
        public String action() {
            return "an operator keeps this PDB, so leave it as it is; the operator's manual says when it allows an eviction";
        }
    }

    /** The evictions that a PodDisruptionBudget holds up would harm a database. */
    record KeepBudget(String budget) implements BudgetRemedy {
        @Override
        public String action() {
            return "leave PodDisruptionBudget %s as it is while the database cannot do without these pods"
                    .formatted(budget);
        }
    }

    /** Kubernetes is about to detach a volume whose pod has left. */
    record AwaitDetach(String claim) implements BudgetRemedy {
        @Override
        public String action() {
            return "wait until Kubernetes has detached the volume of " + claim;
        }
    }

    /** An operator lifts a PodDisruptionBudget by itself. */
    record AwaitOperator() implements BudgetRemedy {
        @Override
        public String action() {
            return "leave the PDB as it is; a drain tries again until the operator has lifted it";
        }
    }

    /** No operator lifts the budget of a pod on a dead node. The pod's deletion ends the wait. */
    record FenceNode(String node) implements BudgetRemedy {
        @Override
        public String action() {
            return "wait until Kubernetes deletes the pod, five minutes after the node failed by default. Only if the machine %s is switched off, fence it, which also detaches its volumes"
                    .formatted(node);
        }

        @Override
        public Optional<String> command() {
            return Optional.of(Kubectl.fence(node));
        }
    }

    /** An operator opens a PodDisruptionBudget once its database has recovered. */
    record AwaitRecovery(String database) implements BudgetRemedy {
        @Override
        public String action() {
            return "wait until " + database + " has recovered";
        }
    }

    /** Several PodDisruptionBudgets select one pod. */
    record KeepOneBudget(String namespace) implements BudgetRemedy {
        @Override
        public String action() {
            return "Kubernetes evicts no pod that has several PDBs, so let only one select it";
        }

        @Override
        public Optional<String> command() {
            return Optional.of(ShellCommand.of("kubectl", "get", "pdb", "-n", namespace));
        }
    }
}
