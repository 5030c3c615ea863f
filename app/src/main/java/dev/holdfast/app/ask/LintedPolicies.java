package dev.holdfast.app.ask;

import dev.holdfast.app.exit.CommandFailed;
import dev.holdfast.app.exit.ExitCode;
import dev.holdfast.cluster.Dump;
import dev.holdfast.cluster.Finding;
import dev.holdfast.dryrun.lint.Lint;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.StatefulSetState;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The policies that are to be judged, with what was wrong while they were read and the cluster that
 * they are for.
 *
 * @param unreadable documents that are no policies
 */
record LintedPolicies(
        ClusterView view, List<DataPlacementPolicy> policies, List<Lint.Item> unreadable) {
    private static final String TYPE =
            DataPlacementPolicy.KIND + "." + DataPlacementPolicy.GROUP + " ";

    /**
     * Reads the policies, and the state if there is one. A policy of the state stands beside those
     * of the files, unless one of them has its name.
     *
     * @throws CommandFailed when a file cannot be read, or none has a policy
     */
    static LintedPolicies read(
            List<Path> files, List<Path> state, StateOptions options, PrintWriter err)
            throws CommandFailed {
        ClusterView view = ClusterView.EMPTY;
        List<DataPlacementPolicy> policies = new ArrayList<>();
        List<Lint.Item> unreadable = new ArrayList<>();
        if (files.isEmpty() || !state.isEmpty() || options.wantCluster()) {
            Dump read = checked(options.state(state, Optional.empty(), List.of(), err).read());
            view = read.view();
            if (files.isEmpty()) {
                policies.addAll(read.policies());
                unreadable.addAll(unreadable(read));
            } else {
                Finding.lines(read.errors())
                        .forEach(error -> err.println("holdfast: warning: " + error));
            }
        }
        if (!files.isEmpty()) {
            Dump read = checked(options.read(files, Set.of(), err));
            List<StatefulSetState> statefulSets = new ArrayList<>();
            read.view().forEachStatefulSet(statefulSets::add);
            for (StatefulSetState statefulSet : statefulSets) {
                view = view.apply(new Change.StatefulSetPut(statefulSet));
            }
            policies.addAll(read.policies());
            unreadable.addAll(unreadable(read));
        }
        for (DataPlacementPolicy policy : policies) {
            view = view.apply(new Change.PolicyPut(policy));
        }
        if (policies.isEmpty() && unreadable.isEmpty()) {
            throw new CommandFailed(
                    ExitCode.DATA,
                    "no DataPlacementPolicy was found; give one with --policy FILE or put it into"
                            + " the state");
        }
        if (hasPods(view, policies)) {
            StateOptions.requireNodes(view, ExitCode.DATA);
        }
        return new LintedPolicies(view, policies, unreadable);
    }

    /** Whether the state is a cluster, and not only other policies. */
    private static boolean hasPods(ClusterView view, List<DataPlacementPolicy> policies) {
        List<PodState> pods = new ArrayList<>();
        policies.forEach(policy -> view.pods(policy.namespace()).forEach(pods::add));
        return !pods.isEmpty();
    }

    /** Everything that is wrong with them. */
    Lint findings() {
        List<PolicyMembers> judged = new ArrayList<>();
        for (DataPlacementPolicy policy : policies) {
            @Nullable PolicyMembers members = view.policy(policy.namespace(), policy.name());
            if (members != null) {
                judged.add(members);
            }
        }
        List<Lint.Item> items = new ArrayList<>(unreadable);
        items.addAll(Lint.of(view, judged).items());
        return new Lint(items);
    }

    /** The names of all that were judged, {@code namespace/name}. */
    List<String> names() {
        TreeSet<String> names = new TreeSet<>();
        policies.forEach(policy -> names.add(policy.key()));
        unreadable.forEach(item -> names.add(item.policy()));
        return List.copyOf(names);
    }

    private static Dump checked(Dump read) throws CommandFailed {
        List<Finding> broken =
                read.errors().stream().filter(error -> !error.object().startsWith(TYPE)).toList();
        if (!broken.isEmpty()) {
            throw CommandFailed.unreadable(broken);
        }
        return read;
    }

    private static List<Lint.Item> unreadable(Dump read) {
        return read.errors().stream()
                .filter(error -> error.object().startsWith(TYPE))
                .map(error ->
                        new Lint.Item(
                                key(error.object().substring(TYPE.length())),
                                dev.holdfast.policy.check.Finding.unreadable(
                                        error.path(), error.message())))
                .toList();
    }

    /** Without a namespace a policy is read as one of {@code default}. */
    private static String key(String name) {
        return name.contains("/") ? name : "default/" + name;
    }
}
