package dev.holdfast.dryrun.plan;

import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.policy.Doc;
import dev.holdfast.policy.PolicyStatus;
import dev.holdfast.policy.Schema;
import dev.holdfast.policy.document.Problem;
import dev.holdfast.policy.document.RecordDocument;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.presets.discovery.ReportUse;
import dev.holdfast.status.Wording;
import dev.holdfast.view.manifest.ManifestObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The request and the answer of the dry-run endpoint and of {@code holdfast plan}: "if I apply this
 * manifest, drain these nodes or lose this zone, where do the pods run, and does the data survive?"
 *
 * <p>Like a SubjectAccessReview, it has the form of a Kubernetes object and is never stored. The
 * {@code @Doc} texts become the OpenAPI description. {@link #answer} computes the answer.
 */
@Doc(
        "Asks where the members of databases would run, and what their data would survive. Nothing is stored, and nothing"
                + " in the cluster changes.")
public record PlacementReview(
        @Doc("`review.holdfast.dev/v1alpha1`.")
                @Schema.Required
                @Schema.Matches("review\\.holdfast\\.dev/v1alpha1")
                String apiVersion,
        @Doc("`PlacementReview`.") @Schema.Required @Schema.Matches("PlacementReview") String kind,
        @Doc("Not read.") @Schema.Free Map<String, Object> metadata,
        @Doc("The question.") @Schema.Required Spec spec) {
    public static final String API_VERSION = "review.holdfast.dev/v1alpha1";

    public static final String KIND = "PlacementReview";

    /** Where the API takes questions, by POST. */
    public static final String PATH = "/apis/" + API_VERSION + "/placementreviews";

    /** The most pods of StatefulSets that one question may place. Each costs milliseconds. */
    public static final int MOST_PODS = 1000;

    /** Reads questions. */
    public static final RecordDocument<PlacementReview> DOCUMENT =
            RecordDocument.of(PlacementReview.class);

    /** Writes answers. */
    public static final RecordDocument<AnswerDocument> ANSWER =
            RecordDocument.of(AnswerDocument.class);

    @Doc(
            "The question. `apply`, `replicas` and `drain` come first, then the members that wait are placed, then the domains"
                    + " in `lose` are lost.")
    public record Spec(
            @Doc(
                            "The database. Without it: the databases in `apply` or, if there are none, all databases that"
                                    + " policies or presets know.")
                    Optional<Subject> subject,
            @Doc(
                            "The cluster, as `holdfast dump -o json` or `kubectl get nodes,pods,pv,pvc,storageclasses,csinodes,statefulsets,deployments,pdb -A -o"
                                    + " json` prints it. Without it, the running cluster.")
                    @Schema.Free
                    Optional<Map<String, Object>> state,
            @Doc(
                            "An object or a List of objects that are taken as applied: StatefulSets, Deployments, Jobs, Pods, resources of"
                                    + " CloudNativePG, Strimzi, ECK, Zalando's postgres-operator and the Prometheus operator, ConfigMaps, policies, nodes, StorageClasses or PVCs.")
                    @Schema.Free
                    Optional<Map<String, Object>> apply,
            @Doc("Another number of replicas for the StatefulSet.")
                    @Schema.Range(min = 0, max = MOST_PODS)
                    Optional<Integer> replicas,
            @Doc("Nodes that are drained.")
                    @Schema.Size(max = 100)
                    @Schema.Each("The name of a node.")
                    @Schema.Distinct
                    List<String> drain,
            @Doc("Failure domains that are lost together, for example `zone=a`.")
                    @Schema.Size(max = 100)
                    @Schema.Each(
                            "`DOMAIN=VALUE`. The domain is `node`, `zone`, a domain of a policy, or the key of a node label.")
                    @Schema.Distinct
                    List<String> lose) {
        public Spec {
            drain = List.copyOf(drain);
            lose = List.copyOf(lose);
        }
    }

    @Doc(
            "A StatefulSet, another object that controls pods, or a database by the name that Holdfast prints.")
    public record Subject(
            @Doc("Its namespace.") @Schema.Default("\"default\"") @Schema.Size(min = 1, max = 63)
                    String namespace,
            @Doc("Its name.") @Schema.Required @Schema.Size(min = 1, max = 253) String name) {
        @Override
        public String toString() {
            return namespace + "/" + name;
        }
    }

    @Doc("The result of a PlacementReview.")
    public record AnswerDocument(
            @Doc("`review.holdfast.dev/v1alpha1`.") @Schema.Required String apiVersion,
            @Doc("`PlacementReview`.") @Schema.Required String kind,
            @Doc("The result.") @Schema.Required Status status) {}

    /** The outcome of a question: an answer, or the faults of the request. */
    public sealed interface Conclusion {
        /**
         * It was answered.
         *
         * @param own the answer about what was asked
         * @param leftOut how many databases on the drained or lost nodes the question does not name
         */
        record Answered(Status own, int leftOut) implements Conclusion {
            /** Returns the answer, whose summary also says what the question leaves out. */
            public Status status() {
                return leftOut == 0 || own.verdict() == Verdict.NO
                        ? own
                        : own.with(
                                "%s Not checked: %s on these nodes. To check them, run plan without a manifest or a name."
                                        .formatted(
                                                own.summary(),
                                                Wording.count(leftOut, "other database")),
                                own.objects(),
                                own.pods(),
                                own.data());
            }
        }

        /** It cannot be answered as it was asked. */
        record Refused(List<Problem> problems) implements Conclusion {
            public Refused {
                problems = List.copyOf(problems);
            }
        }
    }

    @Doc(
            "`yes`: every member has a node, and the databases tolerate the failures that their policies name; with `lose`: the databases go on working. `unknown` when"
                    + " something that decides it is not known.")
    public enum Verdict {
        YES("yes"),
        NO("no"),
        UNKNOWN("unknown");

        private final String word;

        Verdict(String word) {
            this.word = word;
        }

        /** Returns this verdict in the type that the other questions use. */
        public PolicyStatus.Result result() {
            return switch (this) {
                case YES -> PolicyStatus.Result.HOLD;
                case NO -> PolicyStatus.Result.FAIL;
                case UNKNOWN -> PolicyStatus.Result.UNKNOWN;
            };
        }

        @Override
        public String toString() {
            return word;
        }
    }

    @Doc("The result.")
    public record Status(
            @Doc("Whether the result is yes, no or unknown.") @Schema.Required Verdict verdict,
            @Doc("The result in a sentence.") @Schema.Required String summary,
            @Doc("What to do next, where something helps.") Optional<String> next,
            @Doc("The members. Without a subject only those that do not stay where they are.")
                    @Schema.Size(max = 100_000)
                    List<Member> members,
            @Doc("The goals of their policies, before and after.") @Schema.Size(max = 100_000)
                    List<GoalChange> goals,
            @Doc("What the pods use that is not checked here. It makes a `yes` unknown.")
                    @Schema.Size(max = 100_000)
                    @Schema.Each("One thing.")
                    List<String> notModelled,
            @Doc("What the result assumes.")
                    @Schema.Size(max = 100_000)
                    @Schema.Each("One sentence.")
                    List<String> assumed,
            @Doc("The commands that do what `next` says, in their order.")
                    @Schema.Size(max = 100)
                    @Schema.Each("One command for a POSIX shell.")
                    List<String> commands,
            @Doc(
                            "With `drain`: whether the evictions are allowed now, as `drain-check` says. `verdict` also covers the time after them.")
                    Optional<Verdict> evictions,
            @Doc("The result of a similar check, such as `drain-check`, where that differs.")
                    @Schema.Size(max = 100)
                    @Schema.Each("Whole sentences.")
                    List<String> notes,
            @Doc("The reasons that `summary` only counts.")
                    @Schema.Size(max = 100_000)
                    @Schema.Each("One reason.")
                    List<String> moreReasons,
            @Doc("The databases whose operators' resources in `apply` were read.")
                    @Schema.Size(max = 100_000)
                    @Schema.Each("`NAMESPACE/NAME`.")
                    List<String> operated,
            @Doc(
                            "The weakest evidence that the result is based on: `none`, `assumed`, `declared` or `reported`.")
                    Optional<String> evidence,
            @Doc("The reports about the databases.") @Schema.Size(max = 100_000)
                    List<ReportUse> reports,
            @Doc("What the result assumes without reports, and how to get them.")
                    Optional<String> unasked,
            @Doc("Each object of `apply`, and what became of it.") @Schema.Size(max = 100_000)
                    List<AppliedObject> objects,
            @Doc("With `apply`: whether all pods get a node.") Optional<Verdict> pods,
            @Doc(
                            "With `apply`: whether the data survives; absent if no data is checked. `verdict` is the worse of `pods` and this.")
                    Optional<Verdict> data,
            @Doc("Why `pods` is `unknown`.") Optional<String> podsUnknownBecause,
            @Doc("Why `data` is `unknown`.") Optional<String> dataUnknownBecause,
            @Doc(
                            "Present where the verdict is `unknown` only because no policy is enforced. `summary` then begins with \"Probably\".")
                    Optional<Boolean> probable) {
        public Status {
            operated = List.copyOf(operated);
            reports = List.copyOf(reports);
            moreReasons = List.copyOf(moreReasons);
            commands = List.copyOf(commands);
            notes = List.copyOf(notes);
            members = List.copyOf(members);
            goals = List.copyOf(goals);
            notModelled = List.copyOf(notModelled);
            assumed = List.copyOf(assumed);
            objects = List.copyOf(objects);
        }

        /** Returns the API's response with this answer, as maps and lists. */
        public Object document() {
            return ANSWER.write(new AnswerDocument(API_VERSION, KIND, this));
        }

        /**
         * Returns this answer about the objects of a manifest. Without any, it has no separate
         * answers about pods and data.
         */
        public Status with(List<AppliedObject> all) {
            return with(
                    summary,
                    all,
                    pods.filter(_ -> !all.isEmpty()),
                    data.filter(_ -> !all.isEmpty()));
        }

        private Status with(
                String sentence,
                List<AppliedObject> all,
                Optional<Verdict> ofPods,
                Optional<Verdict> ofData) {
            return new Status(
                    verdict,
                    sentence,
                    next,
                    members,
                    goals,
                    notModelled,
                    assumed,
                    commands,
                    evictions,
                    notes,
                    moreReasons,
                    operated,
                    evidence,
                    reports,
                    unasked,
                    all,
                    ofPods,
                    ofData,
                    podsUnknownBecause.filter(_ -> ofPods.isPresent()),
                    dataUnknownBecause.filter(_ -> ofData.isPresent()),
                    probable);
        }
    }

    @Doc("An object of `apply`.")
    public record AppliedObject(
            @Doc("Its kind.") @Schema.Required String kind,
            @Doc("`NAMESPACE/NAME`, or only the name.") @Schema.Required String name,
            @Doc(
                            "`planned`: its pods get nodes. `used`: it changes the cluster. `unrelated`: it is of no concern to placement. `unplanned`: it makes or limits pods, and is left out.")
                    @Schema.Required
                    String use) {
        public static AppliedObject of(ManifestObject object) {
            return new AppliedObject(object.kind(), object.name(), object.use().name());
        }
    }

    @Doc(
            "`keep`: it stays. `new`: it gets its first node. `moved`: it gets another node. `none`: it has no node. `gone`:"
                    + " fewer replicas remove it.")
    public enum Move {
        KEEP("keep"),
        NEW("new"),
        MOVED("moved"),
        NONE("none"),
        GONE("gone");

        private final String word;

        Move(String word) {
            this.word = word;
        }

        @Override
        public String toString() {
            return word;
        }
    }

    @Doc("A member, and where it runs afterwards.")
    public record Member(
            @Doc("`NAMESPACE/POD`.") @Schema.Required String name,
            @Doc("What happens to it.") @Schema.Required Move change,
            @Doc("The node where it runs afterwards.") Optional<String> node,
            @Doc("The node where it ran before, if that is another.") Optional<String> from,
            @Doc("The failure domains of its node, by their names in the policy.")
                    @Schema.Size(max = 16)
                    @Schema.Each("The value, for example `a`.")
                    Map<String, String> domains,
            @Doc("Why it has no node, for people.") Optional<String> because,
            @Doc("Why it does not go to the other nodes. Nodes with the same reason are together.")
                    @Schema.Size(max = 100_000)
                    List<Refusal> refused) {
        public Member {
            refused = List.copyOf(refused);
        }
    }

    @Doc("A reason, and the nodes that it excludes.")
    public record Refusal(
            @Doc("The nodes, sorted.")
                    @Schema.Size(max = 100_000)
                    @Schema.Each("The name of a node.")
                    List<String> nodes,
            @Doc("The code of Holdfast's rule; none where Kubernetes itself excludes the node.")
                    Optional<String> code,
            @Doc("The reason in a sentence.") @Schema.Required String message,
            @Doc("The field of the policy or of the pod that says so.") Optional<String> field,
            @Doc("What was found there, or what the pod asks for.") Optional<String> observed,
            @Doc("What would be allowed, or what is left.") Optional<String> limit,
            @Doc("What helps, most likely first.") @Schema.Size(max = 16) @Schema.Each("One way.")
                    List<String> fixes) {
        public Refusal {
            nodes = List.copyOf(nodes);
            fixes = List.copyOf(fixes);
        }
    }

    @Doc("A goal of a policy, before and after.")
    public record GoalChange(
            @Doc("The policy, `NAMESPACE/NAME`.") @Schema.Required String policy,
            @Doc("The name of its role.") @Schema.Required String role,
            @Doc("The goal, for example `lose 1 zone`.") @Schema.Required String goal,
            @Doc("What it is to survive, for example `any 1 zone`.") Optional<String> failure,
            @Doc("As it is now; nothing where the policy has no member yet.")
                    Optional<GoalState> before,
            @Doc("As it would be; nothing where the policy would be gone.")
                    Optional<GoalState> after) {
        /** Returns the failure that the goal is about, for a sentence. */
        String survived() {
            return failure.orElse(goal);
        }
    }

    @Doc("Whether the database tolerates the failure of a goal, and why.")
    public record GoalState(
            @Doc("Whether the failure is tolerated.") @Schema.Required PolicyStatus.Result result,
            @Doc("Whether the data works then, without a further failure.") @Schema.Required
                    boolean works,
            @Doc("Why, for people.") @Schema.Required String because) {}

    /**
     * Answers a question about a cluster, without side effects. Equal questions about equal
     * clusters get equal answers.
     *
     * @param situation the cluster as it is; {@link Spec#state} was read by the caller, if it is
     *     there
     * @param applied the objects of {@link Spec#apply}, read by the caller
     */
    public static Conclusion answer(Situation situation, Manifests applied, Spec spec) {
        return answer(situation, applied, spec, () -> false);
    }

    /**
     * Answers a question for a caller that may go away. A question that needs more than its limit
     * of steps is answered with unknown.
     *
     * @param abandoned is asked often, and ends the work once it is true
     */
    public static Conclusion answer(
            Situation situation, Manifests applied, Spec spec, BooleanSupplier abandoned) {
        return answer(
                situation, applied, spec, new StepLimit(situation.view().nodeCount(), abandoned));
    }

    static Conclusion answer(
            Situation situation, Manifests applied, Spec spec, StepLimit stepLimit) {
        try {
            Situation metered = situation.metered(stepLimit::countSearch);
            Databases before = metered.databases(metered.view());
            stepLimit.allowForMembers(before.view());
            Conclusion stay =
                    new PlacementAnswer(metered, before, applied, spec, stepLimit, true)
                            .conclusion();
            ManifestUpdates updates = applied.updates();
            if (updates.ifReplaced().isPresent()
                    && stay instanceof Conclusion.Answered(Status own, int leftOut)
                    && new PlacementAnswer(
                                            metered,
                                            before,
                                            updates.ifReplaced().get(),
                                            spec,
                                            stepLimit,
                                            true)
                                    .conclusion()
                            instanceof Conclusion.Answered replaced) {
                return new Conclusion.Answered(
                        new EitherOutcome(own, replaced.own, updates.undecided()).status(),
                        leftOut);
            }
            return stay;
        } catch (StepLimit.Spent _) {
            return new Conclusion.Answered(PlacementStatus.beyond(stepLimit, applied), 0);
        }
    }
}
