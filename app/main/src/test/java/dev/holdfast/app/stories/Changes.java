package dev.holdfast.app.stories;

import static dev.holdfast.app.stories.Harm.Promise.KEEPS_GOALS;
import static dev.holdfast.app.stories.World.NAMESPACE;

import dev.holdfast.app.stories.Life.Kind;
import dev.holdfast.app.stories.Life.Step;
import dev.holdfast.dryrun.Unanswerable;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.status.Survival;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;

/**
 * A story in which nothing fails and no node is full. The database is rolled out, and an autoscaler
 * removes nodes. After each change it checks {@link Harm.Promise#KEEPS_GOALS}.
 */
final class Changes {
    /** What makes the members. Seeds that follow each other take these in turn. */
    private enum Owner {
        STATEFUL_SETS,
        ONE_DEPLOYMENT,
        DEPLOYMENT_FOR_EACH_MEMBER,
        OPERATOR_WITH_JOBS
    }

    private final Life life;
    private final World world;
    private final Owner owner;
    private final List<Deployment> deployments = new ArrayList<>();

    Changes(Life life) {
        this.life = life;
        this.world = life.world();
        this.owner = Owner.values()[(int) (world.setting.seed() % Owner.values().length)];
    }

    void live(int number, List<Step> steps) throws IOException, Unanswerable {
        create(number);
        for (Step step : steps) {
            Set<String> held = holdingGoals();
            take(step);
            held.removeAll(holdingGoals());
            world.check(held.isEmpty(), KEEPS_GOALS, "these goals held before: %s", held);
        }
    }

    private void create(int number) throws IOException, Unanswerable {
        if (owner == Owner.STATEFUL_SETS) {
            life.create(number);
            return;
        }
        Random random = new Random(number);
        int members = random.nextInt(4) == 0 ? 5 : 3;
        Deployment.Strategy strategy =
                Deployment.Strategy.values()[random.nextInt(Deployment.Strategy.values().length)];
        life.log.add("create %d members: %s, %s".formatted(members, owner, strategy));
        applyPolicy(members);
        if (owner == Owner.OPERATOR_WITH_JOBS) {
            world.controllers.add(new JoiningInstances(world, members));
        } else {
            int count = owner == Owner.ONE_DEPLOYMENT ? 1 : members;
            for (int i = 0; i < count; i++) {
                deployments.add(
                        new Deployment(
                                world, "db" + (char) ('a' + i), members / count, strategy, random));
            }
            world.controllers.addAll(deployments);
        }
        world.settle();
        // A majority survives the loss of one of three zones, if the members are spread evenly.
        world.check(
                !world.setting.nodes().contains("c1") || holdingGoals().size() == 2,
                KEEPS_GOALS,
                "a new database has only these goals: %s",
                holdingGoals());
    }

    private void applyPolicy(int members) {
        String spec =
                """
                {enforcement: Enforce, selector: {matchLabels: %s},
                 roles: [{replication: {factor: %d}, survive: [{lose: {zone: 1}}, {lose: {node: 1}}]}]}\
                """
                        .formatted(
                                owner == Owner.OPERATOR_WITH_JOBS
                                        ? JoiningInstances.SELECTOR
                                        : "{app: db}",
                                members);
        world.put(
                new Change.PolicyPut(
                        new SmallCluster(NAMESPACE).policy("db", spec).members("db").policy()));
    }

    private void take(Step step) throws IOException, Unanswerable {
        if (owner == Owner.STATEFUL_SETS) {
            life.take(step);
        } else {
            life.log.add(step.kind().name());
            world.pass(40);
            if (step.kind() == Kind.AUTOSCALE) {
                new Autoscaler(world, life.log).removeNodes(step.number());
            } else {
                roll(step.number());
            }
            world.settle();
        }
        world.check(world.pods().stream().allMatch(PodState::ready), KEEPS_GOALS, "a member waits");
    }

    private void roll(int number) throws IOException {
        // Half of the time, one Deployment ends its rollout before the next begins.
        for (Deployment deployment : deployments) {
            deployment.restart();
            if (number % 2 == 0) {
                world.settle();
            }
        }
        if (owner == Owner.OPERATOR_WITH_JOBS) {
            for (PodState instance : world.pods()) {
                world.delete(instance);
                world.settle();
            }
        }
    }

    /**
     * Leaves out the goals that count on a failover. They need a spare node, and Holdfast is not
     * asked when an autoscaler removes a node without members.
     */
    private Set<String> holdingGoals() {
        Set<String> holding = new TreeSet<>();
        for (PolicyMembers policy : world.view().policies(NAMESPACE)) {
            for (int role = 0; role < policy.roles().size(); role++) {
                for (var goal : Survival.goals(world.view(), policy, role)) {
                    if (goal.result() == Result.HOLD
                            && !goal.goal().afterFailover()
                            && policy.enforcesAny(List.of(role))) {
                        holding.add(
                                policy.roles().get(role).role().name() + ": " + goal.goal().text());
                    }
                }
            }
        }
        return holding;
    }
}
