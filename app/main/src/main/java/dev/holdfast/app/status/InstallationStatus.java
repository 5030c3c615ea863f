package dev.holdfast.app.status;

import dev.holdfast.controller.installation.InstallationFacts;
import dev.holdfast.controller.installation.StatusConfigMap;
import dev.holdfast.dryrun.text.Lines;
import dev.holdfast.kube.ApiErrors;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.reason.Kubectl;
import dev.holdfast.reason.ShellCommand;
import dev.holdfast.reason.ToDo;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentStatus;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Whether an installation works. Its instances are counted now. All else is what its leader has
 * written, which counts only while it is recent and an instance is ready.
 */
public final class InstallationStatus {
    /** The leader writes once a minute. */
    private static final Duration OLD = Duration.ofMinutes(3);

    private static final String INSTANCES = "instances";
    private static final String PODS = "app.kubernetes.io/name=holdfast";

    private final String namespace;
    private final Optional<Instances> instances;
    private final Optional<InstallationFacts> facts;
    private final List<Check> checks;
    private final Optional<MoveRuns> moves;
    private final Optional<DatabaseCounts> databases;

    /** How many instances are ready, and how many the Deployment wants. */
    record Instances(int ready, int wanted) {}

    private InstallationStatus(
            String namespace,
            Optional<Instances> instances,
            Optional<InstallationFacts> facts,
            List<Check> checks) {
        this(namespace, instances, facts, checks, Optional.empty(), Optional.empty());
    }

    private InstallationStatus(
            String namespace,
            Optional<Instances> instances,
            Optional<InstallationFacts> facts,
            List<Check> checks,
            Optional<MoveRuns> moves,
            Optional<DatabaseCounts> databases) {
        this.moves = moves;
        this.databases = databases;
        this.namespace = namespace;
        this.instances = instances;
        this.facts = facts;
        this.checks = List.copyOf(checks);
    }

    /**
     * Reads the status. What the user may not read is unknown.
     *
     * @throws KubernetesClientException when the API server fails in another way
     */
    public static InstallationStatus read(InstalledHoldfast holdfast, Instant now) {
        InstallationStatus own = ofHoldfast(holdfast, now);
        InstallationStatus confirmed =
                new InstallationStatus(
                        own.namespace,
                        own.instances,
                        own.facts,
                        Stream.concat(
                                        own.checks.stream()
                                                .map(check ->
                                                        ManagersCheck.confirm(
                                                                check, holdfast.client())),
                                        own
                                                .instances
                                                .flatMap(_ -> LabelsCheck.read(holdfast.client()))
                                                .stream())
                                .toList());
        InstallationStatus whole =
                MoveRuns.read(holdfast).map(runs -> confirmed.with(runs, now)).orElse(confirmed);
        // Without a leader, the statuses of the policies are out of date.
        return own.facts
                .flatMap(_ -> DatabaseCounts.read(holdfast.client()))
                .map(whole::with)
                .orElse(whole);
    }

    InstallationStatus with(DatabaseCounts counts) {
        return new InstallationStatus(
                namespace, instances, facts, checks, moves, Optional.of(counts));
    }

    /** Returns this status with the runs of the CronJob that restarts pods. */
    InstallationStatus with(MoveRuns runs, Instant now) {
        return new InstallationStatus(
                namespace,
                instances,
                facts,
                Stream.concat(checks.stream(), Stream.of(runs.check(now))).toList(),
                Optional.of(runs),
                databases);
    }

    /**
     * Whether Holdfast is known to place new pods now: the API server reaches its webhooks, and
     * kube-scheduler asks it.
     */
    public static boolean placesPods(InstalledHoldfast holdfast, Instant now) {
        return ofHoldfast(holdfast, now).checks.stream()
                .filter(check -> check.result() == Result.HOLD)
                .map(Check::name)
                .toList()
                .containsAll(List.of(FactChecks.WEBHOOKS, FactChecks.SCHEDULER));
    }

    private static InstallationStatus ofHoldfast(InstalledHoldfast holdfast, Instant now) {
        String namespace = holdfast.namespace();
        try {
            Optional<Deployment> deployment = holdfast.deployment();
            return deployment.isEmpty()
                    ? notInstalled(namespace, holdfast.hasWebhooks())
                    : of(
                            namespace,
                            instances(deployment.get()),
                            holdfast.facts()
                                    .filter(facts ->
                                            !ImageRollout.hasReplaced(deployment.get(), facts)),
                            now);
        } catch (KubernetesClientException e) {
            if (!ApiErrors.isForbidden(e)) {
                throw e;
            }
            return only(
                    namespace,
                    Check.unknown(
                            INSTANCES,
                            "Forbidden",
                            "The API server " + ApiErrors.of(e),
                            ToDo.of(
                                    "ask for get on the Deployment holdfast and the ConfigMap %s in the namespace %s"
                                            .formatted(StatusConfigMap.NAME, namespace))));
        }
    }

    private static Instances instances(Deployment deployment) {
        return new Instances(
                Optional.ofNullable(deployment.getStatus())
                        .map(DeploymentStatus::getReadyReplicas)
                        .orElse(0),
                deployment.getSpec().getReplicas());
    }

    private static InstallationStatus only(String namespace, Check check) {
        return new InstallationStatus(
                namespace, Optional.empty(), Optional.empty(), List.of(check));
    }

    /**
     * @param hasWebhooks whether webhook configurations still lead to that namespace
     */
    static InstallationStatus notInstalled(String namespace, boolean hasWebhooks) {
        List<Check> checks = new ArrayList<>();
        checks.add(
                Check.fault(
                        INSTANCES,
                        "NotInstalled",
                        "The namespace " + namespace + " has no Deployment holdfast.",
                        ToDo.of(
                                "name Holdfast's namespace with -n, or install it. See docs/how-to/install.md")));
        if (hasWebhooks) {
            checks.add(
                    Check.fault(
                            FactChecks.WEBHOOKS,
                            "LeftBehind",
                            "Their configurations are still there, and nobody answers. So the API server may refuse new members and evictions under Enforce.",
                            ToDo.of(
                                    "install Holdfast again. To do without it, delete them",
                                    ShellCommand.of(
                                            "kubectl",
                                            "delete",
                                            "mutatingwebhookconfiguration/zz-holdfast-pods",
                                            "validatingwebhookconfiguration/zz-holdfast-policies"))));
        }
        return new InstallationStatus(namespace, Optional.empty(), Optional.empty(), checks);
    }

    static InstallationStatus of(
            String namespace,
            Instances instances,
            Optional<InstallationFacts> written,
            Instant now) {
        Optional<InstallationFacts> recent =
                written.filter(facts ->
                        instances.ready() > 0
                                && Duration.between(facts.time(), now).abs().compareTo(OLD) < 0);
        List<Check> checks = new ArrayList<>();
        checks.add(check(namespace, instances));
        recent.ifPresentOrElse(
                facts -> checks.addAll(new FactChecks(namespace, facts, now).all()),
                () -> checks.add(withoutFacts(namespace, written, now)));
        return new InstallationStatus(namespace, Optional.of(instances), recent, checks);
    }

    private static Check check(String namespace, Instances instances) {
        String text = "Ready: %d of %d.".formatted(instances.ready(), instances.wanted());
        if (instances.wanted() == 0) {
            return Check.fault(
                    INSTANCES,
                    "ScaledToZero",
                    text,
                    ToDo.of(
                            "start them" + Kubectl.OR_COMMIT,
                            ShellCommand.of(
                                    "kubectl",
                                    "scale",
                                    "-n",
                                    namespace,
                                    "deployment/holdfast",
                                    "--replicas=2")));
        }
        return instances.ready() >= instances.wanted()
                ? Check.ok(INSTANCES, "Ready", text)
                : Check.fault(
                        INSTANCES,
                        "NotReady",
                        text,
                        ToDo.of(
                                "see why",
                                ShellCommand.of(
                                        "kubectl",
                                        "describe",
                                        "pods",
                                        "-n",
                                        namespace,
                                        "-l",
                                        PODS)));
    }

    private static Check withoutFacts(
            String namespace, Optional<InstallationFacts> written, Instant now) {
        return Check.unknown(
                "leader",
                "NoRecentFacts",
                "Nothing is known of the webhooks, the scheduler, the storage and the namespaces. "
                        + written.map(facts ->
                                        "The last leader wrote %s."
                                                .formatted(ago(facts.time(), now)))
                                .orElse(
                                        "No leader of this version has written the ConfigMap %s."
                                                .formatted(StatusConfigMap.NAME)),
                ToDo.of(
                        "if this lasts for a minute while an instance is ready, check your clock, and read the logs",
                        ShellCommand.of(
                                "kubectl",
                                "logs",
                                "-n",
                                namespace,
                                "-l",
                                PODS,
                                "-c",
                                "holdfast",
                                "--tail=50")));
    }

    static String ago(Instant time, Instant now) {
        Duration age = Duration.between(time, now);
        if (age.abs().toSeconds() < 120) {
            return Math.max(0, age.toSeconds()) + " s ago";
        }
        return age.isNegative() || age.toMinutes() >= 120
                ? "at " + time.truncatedTo(ChronoUnit.SECONDS)
                : age.toMinutes() + " min ago";
    }

    /** A fault outweighs what is unknown. */
    public Result result() {
        return Stream.of(Result.FAIL, Result.UNKNOWN)
                .filter(bad -> checks.stream().anyMatch(check -> check.result() == bad))
                .findFirst()
                .orElse(Result.HOLD);
    }

    private Optional<String> version() {
        return facts.map(InstallationFacts::version).filter(text -> !text.isEmpty());
    }

    /** The answer for people. */
    public Lines lines() {
        return new InstallationText(namespace, version(), result(), checks, facts, moves, databases)
                .lines();
    }

    /** The answer for programs. An empty optional is left out. */
    public record Json(
            String result,
            String namespace,
            Optional<String> version,
            Optional<Instances> instances,
            Optional<String> checkedAt,
            List<CheckJson> checks,
            Optional<List<InstallationFacts.Namespaces>> namespaces,
            Optional<InstallationFacts.Remote> remotePods,
            Optional<DatabaseCounts> databases,
            Optional<InstallationFacts.Moves> moves) {}

    record CheckJson(
            String name,
            String result,
            String reason,
            String text,
            Optional<String> next,
            List<String> commands) {}

    /** Returns the answer for programs. */
    public Json json() {
        return new Json(
                InstallationText.word(result()),
                namespace,
                version(),
                instances,
                facts.map(known -> known.time().toString()),
                checks.stream()
                        .map(check ->
                                new CheckJson(
                                        check.name(),
                                        InstallationText.word(check.result()),
                                        check.reason(),
                                        check.text(),
                                        check.toDo().map(ToDo::text),
                                        check.toDo().map(ToDo::commands).orElse(List.of())))
                        .toList(),
                facts.map(InstallationFacts::namespaces),
                facts.flatMap(InstallationFacts::remote),
                databases,
                facts.flatMap(InstallationFacts::moves));
    }
}
