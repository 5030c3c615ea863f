package dev.holdfast.app.ask;

import dev.holdfast.cluster.AppliedObjects;
import dev.holdfast.cluster.DumpFinding;
import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.cluster.object.UnplannedPods;
import dev.holdfast.cluster.operator.Operators;
import dev.holdfast.dryrun.Printout;
import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.plan.Manifests;
import dev.holdfast.dryrun.plan.PlacementReview;
import dev.holdfast.dryrun.plan.PlacementReview.Conclusion;
import dev.holdfast.dryrun.plan.PlacementReview.Spec;
import dev.holdfast.dryrun.plan.PlacementReview.Status;
import dev.holdfast.dryrun.plan.PlacementReview.Subject;
import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.operations.state.AppliedManifests;
import dev.holdfast.operations.state.OperatorResources;
import dev.holdfast.policy.document.Problem;
import dev.holdfast.presets.Presets;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.ListedFact;
import dev.holdfast.view.StatefulSetState;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code holdfast plan}: the dry run on the command line. It builds a {@link PlacementReview} from
 * its arguments and manifests, and answers it itself or sends it to {@code --server}.
 */
@Command(
        name = "plan",
        header = "What would happen after a change or a failure?",
        description =
                "Simulates a change or a failure. Says where the pods would run, and which failures their data would survive. It changes nothing.",
        footerHeading = "%nExits with 0 for yes, 1 for no and 2 for unknown.%n%nExamples:%n",
        footer = {
            "  holdfast plan -f store.yaml --state cluster.yaml  # a new database",
            "  helm template store CHART | holdfast plan -f - -n db",
            "  holdfast plan sts/store -n db --replicas 5",
            "  holdfast plan --lose zone=a --state cluster.yaml  # all databases",
            "  holdfast plan --drain a1 --state cluster.yaml",
            "  holdfast plan db/store --lose zone=a --server https://holdfast.example"
        },
        mixinStandardHelpOptions = true)
public final class PlanCommand implements Callable<Integer> {
    @picocli.CommandLine.Spec private CommandSpec command;
    @Mixin private ClusterOptions source = new ClusterOptions();
    @Mixin private RequireOption required = new RequireOption();
    @Mixin private OutputOptions.Plain output = new OutputOptions.Plain();
    @Mixin private AskOptions ask = new AskOptions();
    @Mixin private ServerOptions server = new ServerOptions();

    @Parameters(
            arity = "0..1",
            paramLabel = "sts/NAME|NAMESPACE/NAME",
            description =
                    "an existing StatefulSet, or a database by the name that Holdfast prints (default: the databases in -f, else all)")
    private Optional<String> name = Optional.empty();

    @Option(
            names = {"-f", "--filename"},
            paramLabel = "FILE|DIR",
            description =
                    "simulate applying these manifests: workloads, policies, or resources of CloudNativePG, Strimzi, ECK, Zalando's postgres-operator or the Prometheus operator. A policy replaces the stored policy of the same name; - is standard input; may be repeated")
    private List<Path> manifests = new ArrayList<>();

    @Option(
            names = "--replicas",
            paramLabel = "N",
            description =
                    "simulate scaling to N replicas. For 0, yes means that stopping keeps the data")
    private Optional<Integer> replicas = Optional.empty();

    @Option(
            names = "--drain",
            paramLabel = "NODE",
            description = "simulate draining this node; may be repeated")
    private List<String> drain = new ArrayList<>();

    @Option(
            names = "--lose",
            paramLabel = "DOMAIN=VALUE",
            description =
                    "simulate losing these nodes after the other changes: zone=a, node=a1, or any node label; may be repeated")
    private List<String> lose = new ArrayList<>();

    @Override
    public Integer call() throws CommandFailed {
        ask.check(source, List.of(), server);
        String namespace = source.usualNamespace();
        AppliedObjects applied = applied(namespace);
        Status answer =
                server.isAsked()
                        ? asked(spec(namespace, applied), applied)
                        : answered(namespace, applied);
        return output.print(
                command.commandLine().getOut(),
                command.commandLine().getErr(),
                Printout.of(answer));
    }

    private Spec spec(String namespace, AppliedObjects applied) {
        return new Spec(
                name.map(given -> subject(given, namespace)).or(() -> onlyDatabase(applied)),
                Optional.empty(),
                manifests.isEmpty()
                        ? Optional.empty()
                        : Optional.of(Map.of("kind", "List", "items", sent(applied))),
                replicas,
                drain,
                lose);
    }

    /**
     * Returns the namespace of a StatefulSet that was named without one: that of the context,
     * unless only {@code default} has it. Existing scripts rely on {@code default}.
     */
    static String namespaceOf(String argument, String ofContext, ClusterView view) {
        String name = subject(argument, ofContext).name();
        boolean here =
                view.owner(ofContext, name) != null
                        || view.pods(ofContext).stream()
                                .anyMatch(pod ->
                                        pod.owner()
                                                .filter(its -> its.name().equals(name))
                                                .isPresent());
        return here || view.owner("default", name) == null ? ofContext : "default";
    }

    /** Reads the cluster, and answers in this process. */
    private Status answered(String namespace, AppliedObjects applied) throws CommandFailed {
        PrintWriter err = command.commandLine().getErr();
        Situation read = source.situation(List.of(), Optional.of(""), ExitCode.CANNOT_TELL, err);
        Situation situation =
                ask.of(source.asInstalled(new Questions(read), List.of()), source, _ -> true, err)
                        .situation()
                        .requiring(required.evidence());
        boolean byContext = name.isPresent() && source.namespace().isEmpty() && manifests.isEmpty();
        Spec spec =
                spec(
                        byContext
                                ? namespaceOf(name.orElseThrow(), namespace, situation.view())
                                : namespace,
                        applied);
        List<ListedFact> stored =
                source.stored(
                        List.of(),
                        AppliedManifests.namespacesOf(applied),
                        applied.accounts().keySet().stream()
                                .map(ObjectId::kind)
                                .collect(Collectors.toSet()));
        Manifests changes =
                AppliedManifests.of(
                        source.candidates(situation.view(), err),
                        applied,
                        situation.with(List.of(new Change.ListedPut(stored))));
        if (!applied.errors().isEmpty()) {
            throw CommandFailed.mistakes(DumpFinding.lines(applied.errors()));
        }
        return switch (new Questions(situation).plan(changes, spec)) {
            case Conclusion.Answered answered -> answered.status();
            case Conclusion.Refused refused -> throw refused(refused.problems());
        };
    }

    /** Sends the question to {@code --server}. */
    private Status asked(Spec spec, AppliedObjects applied) throws CommandFailed {
        PlacementReview review =
                new PlacementReview(
                        PlacementReview.API_VERSION, PlacementReview.KIND, Map.of(), spec);
        Status status =
                server.ask(
                        source,
                        PlacementReview.PATH,
                        required.query(),
                        PlacementReview.DOCUMENT.write(review),
                        tree ->
                                PlacementReview.ANSWER
                                        .readLeniently(tree)
                                        .map(PlacementReview.AnswerDocument::status));
        return accounted(status, applied);
    }

    /** Adds the objects that were not sent. */
    private static Status accounted(Status status, AppliedObjects applied) {
        return status.with(
                applied.accounts().values().stream()
                        .map(own ->
                                status.objects().stream()
                                        .filter(told ->
                                                told.kind().equals(own.kind())
                                                        && told.name().equals(own.name()))
                                        .findFirst()
                                        .orElse(PlacementReview.AppliedObject.of(own)))
                        .toList());
    }

    /**
     * Returns the objects to send to the server. A request is limited in size, so ConfigMaps that
     * no workload names, such as a chart's dashboards, are left out.
     */
    private static List<Map<?, ?>> sent(AppliedObjects applied) {
        List<Map<?, ?>> sent = new ArrayList<>(applied.objects());
        String users = sent.toString();
        Set<String> read = OperatorResources.types(Presets.builtIn());
        applied.resources()
                .forEach((id, object) -> {
                    if (id.type().equals("ConfigMap")
                            ? applied.changes().isEmpty() || users.contains(id.name())
                            : (read.contains(id.type()) && !UnplannedPods.isUnknown(id))
                                    || Operators.databaseOf(object).isPresent()) {
                        sent.add(object);
                    }
                });
        if (sent.isEmpty()) {
            // The server refuses an empty manifest. Only the name is sent: it may be a Secret's.
            ObjectId first = applied.accounts().keySet().iterator().next();
            sent.add(
                    Map.of(
                            "apiVersion",
                            first.group().isEmpty() ? "v1" : first.group() + "/v1",
                            "kind",
                            first.kind(),
                            "metadata",
                            Map.of("name", first.name())));
        }
        return sent;
    }

    /** Reads the manifests of {@code -f}, and throws if they have errors. */
    private AppliedObjects applied(String namespace) throws CommandFailed {
        AppliedObjects objects = new AppliedObjects(namespace);
        for (Path manifest : manifests) {
            int before = objects.count();
            source.feed(List.of(manifest), objects);
            if (objects.count() == before && objects.errors().isEmpty()) {
                throw new CommandFailed(
                        ExitCode.DATA,
                        (manifest.toString().equals("-") ? "standard input" : manifest)
                                + " "
                                + AppliedObjects.NO_OBJECTS);
            }
        }
        PrintWriter err = command.commandLine().getErr();
        DumpFinding.lines(objects.warnings())
                .forEach(warning -> err.println("holdfast: warning: " + warning));
        if (!objects.errors().isEmpty()) {
            throw CommandFailed.mistakes(DumpFinding.lines(objects.errors()));
        }
        return objects;
    }

    /**
     * Returns the manifest's database if it has exactly one. A question about one database needs no
     * permission for other namespaces.
     */
    private Optional<Subject> onlyDatabase(AppliedObjects applied) {
        List<Subject> named = new ArrayList<>();
        for (Change change : applied.changes()) {
            if (change instanceof Change.StatefulSetPut(StatefulSetState statefulSet)) {
                named.add(new Subject(statefulSet.namespace(), statefulSet.name()));
            }
        }
        applied.databases().forEach(id -> named.add(new Subject(id.namespace(), id.name())));
        if (named.isEmpty()
                && drain.isEmpty()
                && lose.isEmpty()
                && !Manifests.of(applied.changes()).concernAll()
                && server.isAsked()) {
            applied.workloads().keySet().stream()
                    .limit(1)
                    .forEach(id -> named.add(new Subject(id.namespace(), id.name())));
        }
        return named.size() == 1 ? Optional.of(named.getFirst()) : Optional.empty();
    }

    private static Subject subject(String argument, String namespace) {
        String plain = argument.replaceFirst("^(sts|statefulsets?|deployments?)(\\.apps)?/", "");
        int slash = plain.indexOf('/');
        return slash < 0
                ? new Subject(namespace, plain)
                : new Subject(plain.substring(0, slash), plain.substring(slash + 1));
    }

    private static CommandFailed refused(List<Problem> problems) {
        return CommandFailed.mistakes(problems.stream().map(Problem::message).toList());
    }
}
