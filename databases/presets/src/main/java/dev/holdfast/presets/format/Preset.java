package dev.holdfast.presets.format;

import dev.holdfast.policy.Schema;
import dev.holdfast.presets.expression.Expression;
import dev.holdfast.view.database.BudgetCondition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The databases of one operator or chart all look alike: each Strimzi Kafka has the same labels,
 * and keeps its replication factor in the same field. A preset describes that once, so that users
 * need not write a policy for each database. It says how the pods of one database are recognised,
 * and which policy is usual for them.
 *
 * <p>A preset is data: a YAML file that an administrator can add (see {@code Presets}). This record
 * and the nested ones are its fields. A <em>member</em> is a pod of the database, and a
 * <em>role</em> is a set of members with the same rules, such as the brokers.
 *
 * @param name the preset's unique name; the policies' names begin with it
 * @param database what people call the software
 * @param each labels of the pods; each combination of their values is a database of its own
 * @param selector what the pods have besides, as in a policy
 * @param match what the pods have that no selector can ask for
 * @param resource where the operator keeps the database's settings
 * @param resources further kinds of objects, which sources and roles name
 * @param values settings that expressions can name
 * @param roles the first of each name whose condition holds is taken
 * @param keepsData in place of roles: whether the general rules apply to the pods
 * @param unneeded a condition on each pod: no answer depends on its volumes
 * @param unfilled a condition on each pod: if it starts on an empty disk, the database does not
 *     copy the older data to it; absent: true
 * @param retention for each pod, how long the database keeps data: a text such as {@code 10d}, or a
 *     number of days
 * @param writes where the database's data is when it has acknowledged a write
 * @param dataDirectories where the software keeps its data in a container
 * @param afterEmptying for people: the step that a member needs when it starts on an empty disk
 * @param scratch a regular expression for the paths or volume names of hostPaths, and the names of
 *     emptyDirs, that hold no data, such as logs. The name {@code emptyDir} stands for every
 *     emptyDir
 * @param down members that are Ready and do not serve
 * @param out members that are down, and whose data the others have taken over
 * @param doubts what is wrong at the moment, so that no answer is yes
 * @param needs other databases that the database does not work without
 * @param report how a reporter asks the database
 * @param pools where the operator is told how many pods to make, if no one StatefulSet says it
 * @param budgets the PodDisruptionBudgets that its operator keeps
 * @param joins a condition on a pod: further pods of its StatefulSet join as copies, by themselves
 * @param promotion present if the database gets a new primary through the API server
 * @param creator present if an operator creates the pods itself
 */
public record Preset(
        String name,
        String database,
        @Schema.Required List<String> each,
        @Schema.Free Map<String, Object> selector,
        Optional<Match> match,
        Optional<Resource> resource,
        Map<String, Resource> resources,
        List<Value> values,
        List<PresetRole> roles,
        Optional<Boolean> keepsData,
        Optional<Expression> unneeded,
        Optional<Expression> unfilled,
        Optional<Expression> retention,
        Optional<Writes> writes,
        List<String> dataDirectories,
        Optional<String> afterEmptying,
        Optional<Pattern> scratch,
        List<Down> down,
        Optional<Out> out,
        List<Doubt> doubts,
        List<Need> needs,
        Optional<ReportSection> report,
        List<Pool> pools,
        Optional<Budgets> budgets,
        Optional<Expression> joins,
        Optional<Promotes> promotion,
        Optional<Creator> creator) {
    public Preset {
        each = List.copyOf(each);
        resources = Map.copyOf(resources);
        values = List.copyOf(values);
        roles = List.copyOf(roles);
        dataDirectories = List.copyOf(dataDirectories);
        down = List.copyOf(down);
        doubts = List.copyOf(doubts);
        needs = List.copyOf(needs);
        pools = List.copyOf(pools);
    }

    /**
     * What a pod must have besides its labels.
     *
     * @param image a regular expression for the end of one container's image, without the tag
     * @param owner a regular expression for the kind of what controls the pod or its StatefulSet
     * @param when a condition on the pod
     * @param apart pods with different values of it are different databases
     */
    public record Match(
            Optional<String> image,
            Optional<Pattern> owner,
            Optional<Expression> when,
            Optional<Expression> apart) {}

    /**
     * Custom resources of a database, in the namespace of its pods.
     *
     * @param name its name, with values of labels as in the selector; empty: all of the namespace
     * @param key the path to another field that holds this name, where the resource has a name of
     *     its own
     */
    public record Resource(
            String group,
            String kind,
            String plural,
            @Schema.Default("\"\"") String name,
            Optional<String> key) {
        public PresetResources.Kind type() {
            return new PresetResources.Kind(group, kind, plural);
        }
    }

    /**
     * A setting with a name.
     *
     * @param from the places to read; the first that has a value counts
     * @param mark whether roles can select pods by the value, as by a label
     */
    public record Value(
            String name,
            @Schema.Required List<SettingSource> from,
            @Schema.Default("false") boolean mark) {
        public Value {
            from = List.copyOf(from);
        }
    }

    /**
     * A role, with what is assumed about it.
     *
     * @param assumed for people: what nothing tells, and what to change where it is wrong
     * @param members a condition on each pod that the role's selector selects
     * @param forEach one of {@link Preset#resources}: there is such a role for each object
     * @param parts paths in these objects: there is such a role for each part instead
     * @param only chooses among very many objects
     * @param when the conditions under which the role applies; absent: always
     * @param sizeOf an earlier role whose members are counted in place of its own
     * @param serves a condition on a volume: its data is kept by this role
     * @param role the role as in a policy, with placeholders
     * @param read the settings that the role takes from the cluster
     */
    public record PresetRole(
            @Schema.Default("\"\"") String assumed,
            Optional<Expression> members,
            Optional<String> forEach,
            List<String> parts,
            Optional<Only> only,
            Optional<When> when,
            Optional<String> sizeOf,
            Optional<Expression> serves,
            @Schema.Required @Schema.Free Map<String, Object> role,
            List<RoleReading> read) {

        public PresetRole {
            parts = List.copyOf(parts);
            read = List.copyOf(read);
            if (assumed.isEmpty() && read.isEmpty()) {
                throw new IllegalArgumentException("needs assumed or read");
            }
        }

        public String name() {
            return String.valueOf(role.getOrDefault("name", "members"));
        }
    }

    /**
     * Limits {@code forEach} where there are very many objects, such as Kafka topics. One object
     * for each value of {@code per} gets a role, and stands for the others.
     *
     * @param when a condition that objects must meet
     * @param least the object with the smallest number here is taken
     */
    public record Only(Expression when, Expression per, Expression least) {}

    /**
     * The conditions under which a role applies.
     *
     * @param members how many members a replica group has; empty: any number
     * @param volumes how many volumes each member has; empty: any number
     * @param holds a further condition
     */
    public record When(List<Integer> members, List<Integer> volumes, Optional<Expression> holds) {
        public When {
            members = List.copyOf(members);
            volumes = List.copyOf(volumes);
        }
    }

    /**
     * A sign by which a member counts as down although its pod is Ready.
     *
     * @param when a condition on each pod
     * @param because for people: what the pod says
     * @param despiteReport whether it also counts where a fresh report knows the pod: an order to
     *     stop it may be newer than the report
     * @param afterRestart a condition on each pod: after a restart it has this sign until a person
     *     acts
     */
    public record Down(
            Expression when,
            String because,
            @Schema.Default("false") boolean despiteReport,
            Optional<Expression> afterRestart) {}

    /**
     * A sign of bad health, such as Elasticsearch's red status. While it holds, no answer is yes.
     *
     * @param members a condition on pods: only their roles are in doubt; absent: all
     * @param because for people: what the cluster says
     */
    public record Doubt(Expression when, Optional<Expression> members, String because) {}

    /**
     * Another database that this one needs.
     *
     * @param what the needed database's name, for people
     * @param like a regular expression for a part of its policy's name, or of an image of it
     * @param when a condition; absent: always
     * @param at its hosts, as the database's settings name them
     * @param same labels that both have with the same values, where one chart installs both
     * @param proxy whether it is no database, but pods that the clients connect through
     */
    public record Need(
            String what,
            Pattern like,
            Optional<Expression> when,
            Optional<Expression> at,
            List<String> same,
            Optional<Boolean> proxy) {
        public Need {
            same = List.copyOf(same);
        }
    }

    /**
     * How a database says that all its data has enough copies without the members that are down.
     *
     * @param when a condition on each pod that is not Ready
     * @param at the time at which the database said so
     */
    public record Out(Expression when, Expression at) {}

    /**
     * What an operator does with its PodDisruptionBudgets.
     *
     * @param off for people: the setting that removes them
     * @param lifts how the operator lifts budgets; the first entry that fits a budget counts
     */
    public record Budgets(Optional<String> off, List<Lift> lifts) {
        public Budgets {
            lifts = List.copyOf(lifts);
        }
    }

    /**
     * A budget that allows no eviction, and that the operator lifts.
     *
     * @param name a regular expression for its name
     * @param label a regular expression for one key of its selector
     * @param when a condition on the database
     * @param members a condition on the pod that the budget keeps
     * @param needs what the operator waits for; all must hold
     * @param wholeNode whether the other pods of a node may go once the first has gone
     */
    public record Lift(
            Optional<Pattern> name,
            Optional<Pattern> label,
            Optional<Expression> when,
            Optional<Expression> members,
            List<BudgetCondition> needs,
            @Schema.Default("false") boolean wholeNode) {
        public Lift {
            needs = List.copyOf(needs);
        }
    }

    /**
     * How a standby takes over.
     *
     * @param when a condition on the database; absent: always
     * @param primary a condition on each pod
     * @param failsafe Patroni's failsafe_mode; absent if the primary keeps its role without the API
     *     server
     * @param isolationCheck a condition: the primary stops without the API server and any member
     * @param operator as {@link Match#image}, for the operator that promotes
     */
    public record Promotes(
            Optional<Expression> when,
            Expression primary,
            Optional<Expression> failsafe,
            Optional<Expression> isolationCheck,
            Optional<String> operator) {}

    /**
     * An operator that creates a database's pods without a StatefulSet.
     *
     * @param labels those of the operator's own pods
     * @param paused a condition: it leaves this database alone
     */
    public record Creator(
            @Schema.Required Map<String, String> labels, Optional<Expression> paused) {}

    /**
     * What the roles do not tell about a database's writes. The expressions are conditions on each
     * pod.
     *
     * @param fixedCopies all data has as many copies as the roles say; absent: unless the pod has a
     *     role with {@code by: Any}
     * @param primary the pod takes the writes; absent: as in {@link Promotes#primary}
     * @param likelyPrimary clients probably write to the pod; this only keeps it from unattended
     *     restarts
     * @param synchronous a write waits for the copies that run, although a role's quorum is one
     * @param asynchronous a write waits for no other member, whatever the roles' quorums say
     * @param independent each member collects its own data
     * @param ignoredRoles the roles whose quorums say nothing about writes
     */
    public record Writes(
            Optional<Expression> fixedCopies,
            Optional<Expression> primary,
            Optional<Expression> likelyPrimary,
            Optional<Expression> synchronous,
            Optional<Expression> asynchronous,
            Optional<Expression> independent,
            List<String> ignoredRoles) {
        /** The roles tell everything. */
        public static final Writes BY_ROLES =
                new Writes(
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        List.of());

        public Writes {
            ignoredRoles = List.copyOf(ignoredRoles);
        }

        /** Returns all conditions. */
        public Stream<Expression> conditions() {
            return Stream.of(
                            fixedCopies,
                            primary,
                            likelyPrimary,
                            synchronous,
                            asynchronous,
                            independent)
                    .flatMap(Optional::stream);
        }
    }

    /** Returns this preset with further values, after its own. */
    public Preset withValues(List<Value> more) {
        return new Preset(
                name,
                database,
                each,
                selector,
                match,
                resource,
                resources,
                Stream.concat(values.stream(), more.stream()).toList(),
                roles,
                keepsData,
                unneeded,
                unfilled,
                retention,
                writes,
                dataDirectories,
                afterEmptying,
                scratch,
                down,
                out,
                doubts,
                needs,
                report,
                pools,
                budgets,
                joins,
                promotion,
                creator);
    }

    /** Whether the preset has signs that tell what is wrong at the moment. */
    public boolean readsHealth() {
        return !down.isEmpty() || !doubts.isEmpty();
    }

    /** The kinds of objects that the preset may read, besides ConfigMaps. */
    public Stream<PresetResources.Kind> kinds() {
        return Stream.of(
                        resource.stream(),
                        resources.values().stream(),
                        pools.stream().map(Pool::resource))
                .flatMap(some -> some)
                .map(Resource::type)
                .distinct();
    }

    /** All places that the preset reads settings from. */
    public Stream<SettingSource> sources() {
        return Stream.concat(
                values.stream().flatMap(value -> value.from().stream()),
                roles.stream()
                        .flatMap(role -> role.read().stream())
                        .flatMap(reading -> reading.from().stream()));
    }
}
