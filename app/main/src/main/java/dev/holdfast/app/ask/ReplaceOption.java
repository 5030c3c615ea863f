package dev.holdfast.app.ask;

import dev.holdfast.dryrun.Questions;
import dev.holdfast.eviction.members.MemberDisks;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.operations.TrustedDatabases;
import dev.holdfast.view.PodState;
import dev.holdfast.web.api.NodeQuery;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The options {@code --replace} and {@code --trust} of {@code drain-check} and {@code waves}: the
 * nodes do not come back, so the data on their disks is lost.
 */
final class ReplaceOption {
    @Option(
            names = "--replace",
            description =
                    "the nodes are replaced, not restarted, so the data on their disks is destroyed")
    private boolean wanted;

    @Mixin private TrustOption trust = new TrustOption();

    private TrustedDatabases trusted = TrustedDatabases.only(Set.of());

    /** Refuses combinations of arguments that are wrong for any cluster. Call this first. */
    void check(ServerOptions server) throws CommandFailed {
        trust.check(wanted, "--trust needs --replace");
        trust.check(!server.isAsked(), "--trust does not go with --server; leave one out");
        trusted = TrustedDatabases.only(trust.names());
    }

    /**
     * Returns questions with the databases' reports and the user's trust.
     *
     * @param together whether the nodes go at once. Otherwise a volume with copies on several of
     *     them keeps one at any time, so its database need not be queried
     */
    Questions applyTo(
            Questions read,
            List<String> nodes,
            boolean together,
            AskOptions ask,
            ClusterOptions source,
            PrintWriter err)
            throws CommandFailed {
        Predicate<PodState> there = PodState.onAnyOf(nodes);
        if (!wanted) {
            return ask.of(read, source, there, err);
        }
        Set<String> names = Set.copyOf(nodes);
        Predicate<PodState> emptied =
                pod ->
                        together
                                ? MemberDisks.lieOn(read.databases().view(), pod, names::contains)
                                : MemberDisks.nodesOf(read.databases().view(), pod)
                                        .anyMatch(names::contains);
        trusted.warnOfTypos(read, err);
        return trusted.in(ask.of(read, source, there, emptied, err));
    }

    boolean isWanted() {
        return wanted;
    }

    /** Returns the option as a query parameter for {@code --server}. */
    Map<String, String> query() {
        return wanted ? Map.of(NodeQuery.REPLACE, "true") : Map.of();
    }
}
