package dev.holdfast.harness;

import dev.holdfast.harness.longhorn.LonghornModel;
import dev.holdfast.harness.longhorn.LonghornObjects;
import dev.holdfast.harness.longhorn.SimulatedLonghorn;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Informable;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The control plane of a test, with verbs in the words of a test. Verbs return when what they say
 * holds, or throw {@link ControlPlaneException}. Safe for concurrent use except that one component
 * is not to be stopped twice at once.
 */
public final class Cluster {
    private final LocalRunner runner;
    private final ClusterObjects objects;
    private final List<ZonalDisks> provisioners = new CopyOnWriteArrayList<>();
    private final List<SimulatedLonghorn> longhorns = new CopyOnWriteArrayList<>();
    private final List<OperatorProcess> operators = new CopyOnWriteArrayList<>();
    private volatile SchedulerOptions lastOptions = SchedulerOptions.standard();

    Cluster(LocalRunner runner) {
        this.runner = runner;
        this.objects = new ClusterObjects(runner.client());
    }

    /** An administrator's client, owned by the cluster. */
    public KubernetesClient client() {
        return runner.client();
    }

    /** An administrator's kubeconfig; everything is inline in it. */
    public Path kubeconfig() {
        return runner.kubeconfig();
    }

    /**
     * The kubeconfig of a user by client certificate; permissions are whatever RBAC gives to the
     * user and the groups.
     */
    public Path kubeconfigFor(String user, String... groups) {
        return runner.kubeconfigFor(user, List.of(groups));
    }

    /** Runs kubectl as administrator for at most four minutes. */
    public CommandResult kubectl(String... arguments) {
        return kubectl(kubeconfig(), arguments);
    }

    /** Runs kubectl as administrator on documents, as with {@code -f}. */
    public CommandResult kubectlOn(String documents, String... arguments) {
        String file = "--filename=" + runner.write(documents);
        return kubectl(Stream.concat(Stream.of(arguments), Stream.of(file)).toArray(String[]::new));
    }

    /** Applies documents, which must succeed. A kind that was defined just now is waited for. */
    public void apply(String documents, String... options) {
        String[] command =
                Stream.concat(Stream.of("apply"), Stream.of(options)).toArray(String[]::new);
        await(
                () -> {
                    CommandResult result = kubectlOn(documents, command);
                    return !result.errors().contains("no matches for kind")
                            && result.orThrow().exitCode() == 0;
                },
                "the API server knows the kinds of " + documents);
    }

    /** The verbs within one namespace. */
    public Namespaced in(String namespace) {
        return new Namespaced(this, namespace);
    }

    /** The program kubectl, for a test that gives it an environment of its own. */
    public String kubectlProgram() {
        return runner.kubectl();
    }

    /** Runs kubectl with another kubeconfig. */
    public CommandResult kubectl(Path kubeconfig, String... arguments) {
        var command = new ArrayList<>(List.of(runner.kubectl(), "--kubeconfig=" + kubeconfig));
        command.addAll(Arrays.asList(arguments));
        return Commands.run(
                Await.PATIENCE,
                Map.of("NO_PROXY", "*", "KUBERC", "off", "KUBECACHEDIR", kubeconfig + ".cache"),
                command);
    }

    /**
     * The address by which the API server and schedulers reach a server of this JVM, such as a
     * webhook.
     */
    public String hostAddress() {
        return "127.0.0.1";
    }

    /** A new namespace in which pods can be created at once. */
    public String namespace() {
        return objects.namespace();
    }

    /** This many ready nodes in a zone; returns their names. */
    public List<String> addNodes(String zone, int count) {
        return addNodes(NodeSpec.of(count).inZone(zone));
    }

    /** This many ready nodes in each of the zones a, b and c; returns their names in that order. */
    public List<String> addZones(int nodesEach) {
        return addZones(NodeSpec.of(nodesEach));
    }

    /** Such nodes in each of the zones a, b and c; returns their names in that order. */
    public List<String> addZones(NodeSpec each) {
        List<String> names =
                Stream.of("a", "b", "c")
                        .flatMap(zone -> runner.machines().provide(each.inZone(zone)).stream())
                        .toList();
        awaitReady(names, true);
        return names;
    }

    /** Ready nodes as specified; returns their names. */
    public List<String> addNodes(NodeSpec spec) {
        List<String> names = runner.machines().provide(spec);
        awaitReady(names, true);
        return names;
    }

    /** Sets a label of a node. */
    public void labelNode(String node, String label, String value) {
        ClusterObjects.labelNode(client(), node, label, value);
    }

    /**
     * Cuts one node's power. Returns when Kubernetes has noticed, which takes the node monitor
     * grace period: the node is NotReady and unreachable, its pods are not ready, and once evicted
     * they stay Terminating.
     */
    public void failNode(String node) {
        runner.machines().fail(node);
        awaitReady(List.of(node), false);
    }

    /** Gives the power back; returns when the node is Ready and untainted. */
    public void healNode(String node) {
        runner.machines().heal(node);
        awaitReady(List.of(node), true);
    }

    /**
     * Shuts a simulated node down and starts it again. It is NotReady at once, as after a graceful
     * shutdown. Returns when it has a new boot ID; it is Ready a moment later.
     */
    public void rebootNode(String node, Duration takes) {
        runner.simulated().reboot(node, takes);
    }

    /** Cuts the power of a whole zone; as {@link #failNode} for each of its nodes. */
    public void failZone(String zone) {
        List<String> nodes = objects.nodesOf(zone);
        nodes.forEach(runner.machines()::fail);
        awaitReady(nodes, false);
    }

    /** Gives a zone its power back. */
    public void healZone(String zone) {
        List<String> nodes = objects.nodesOf(zone);
        nodes.forEach(runner.machines()::heal);
        awaitReady(nodes, true);
    }

    private void awaitReady(List<String> nodes, boolean ready) {
        objects.awaitNodes(nodes, ready, Await.PATIENCE);
    }

    /** The images of real nodes. */
    public NodeImages images() {
        return runner.real().images();
    }

    /**
     * A loopback port that leads to a pod or a Service on real nodes, as long as the cluster lives.
     */
    public int forward(String address, int port) {
        return runner.real().forward(address, port);
    }

    /** Makes a running pod unready, as by a failing readiness probe, or ready again. */
    public void setPodReady(String namespace, String pod, boolean ready) {
        objects.setPodReady(namespace, pod, ready);
    }

    /** A StorageClass without provisioner whose claims are bound when their pod is scheduled. */
    public void addStorageClass(String name) {
        objects.addStorageClass(name, "kubernetes.io/no-provisioner");
    }

    /**
     * A StorageClass whose disks are made in the zone that kube-scheduler chooses, and its
     * provisioner, which runs as long as the cluster.
     *
     * @param takes how long it takes to make a disk
     */
    public ZonalDisks addZonalDisks(String storageClass, Duration takes) {
        return addDisks(storageClass, takes, true);
    }

    /** The same with disks that are stored outside the cluster, and that every node attaches. */
    public void addNetworkDisks(String storageClass, Duration takes) {
        addDisks(storageClass, takes, false);
        kubectl("annotate", "storageclass", storageClass, "holdfast.dev/stored=outside").orThrow();
    }

    /**
     * A StorageClass whose volumes have replicas on nodes, and the cluster's one Longhorn.
     *
     * @param replicas of each volume
     */
    public SimulatedLonghorn addLonghorn(String storageClass, int replicas) {
        return addLonghorn(storageClass, new SimulatedLonghorn.StorageClass(replicas, false));
    }

    /** A StorageClass of that Longhorn whose volumes have one replica, which follows its pod. */
    public SimulatedLonghorn addFollowingLonghorn(String storageClass) {
        return addLonghorn(storageClass, new SimulatedLonghorn.StorageClass(1, true));
    }

    /** A StorageClass of that Longhorn with any parameters. */
    public SimulatedLonghorn addLonghorn(String name, SimulatedLonghorn.StorageClass storageClass) {
        LonghornObjects.definitions().forEach(this::applyCrd);
        apply(
                """
                ---
                {apiVersion: v1, kind: Namespace, metadata: {name: %s}}
                ---
                {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: %s}, provisioner: %s, parameters: {numberOfReplicas: '%d'%s}}
                """
                        .formatted(
                                LonghornObjects.NAMESPACE,
                                name,
                                LonghornModel.DRIVER,
                                storageClass.replicas(),
                                storageClass.follows() ? ", dataLocality: best-effort" : ""));
        if (longhorns.isEmpty()) {
            longhorns.add(new SimulatedLonghorn(client()));
        }
        longhorns.getLast().provision(name, storageClass);
        return longhorns.getLast();
    }

    private ZonalDisks addDisks(String storageClass, Duration takes, boolean zonal) {
        objects.addStorageClass(storageClass, ZonalDisks.PROVISIONER);
        var disks = new ZonalDisks(client(), storageClass, takes, zonal);
        provisioners.add(disks);
        disks.start();
        return disks;
    }

    /**
     * A volume on one node's disk. With a claim it is bound before any pod is: the claim is made
     * too, and this returns when both are bound, as with members that restart on their data.
     * Without one it returns when it may be claimed.
     */
    public void addVolume(LocalVolume volume) {
        addVolumes(List.of(volume));
    }

    /** As {@link #addVolume} for each, but faster. */
    public void addVolumes(List<LocalVolume> volumes) {
        volumes.forEach(runner.machines()::format);
        objects.addVolumes(volumes);
    }

    /** Creates a StatefulSet; its pods may not exist yet. */
    public StatefulSet createStatefulSet(StatefulSetSpec spec) {
        return client().resource(spec.build(runner.machines().podImage())).create();
    }

    /**
     * Waits until all replicas of a StatefulSet are bound to nodes, for at most four minutes.
     *
     * @return pod name to node name
     */
    public SortedMap<String, String> awaitPlacement(StatefulSet statefulSet) {
        return awaitPlacement(statefulSet, Await.PATIENCE);
    }

    /** The same with another limit. */
    public SortedMap<String, String> awaitPlacement(StatefulSet statefulSet, Duration limit) {
        return objects.awaitPlacement(
                statefulSet.getMetadata().getNamespace(),
                statefulSet.getMetadata().getName(),
                limit);
    }

    /** Which pods of a StatefulSet are bound now: pod name to node name. */
    public SortedMap<String, String> placement(StatefulSet statefulSet) {
        return objects.placement(
                statefulSet.getMetadata().getNamespace(), statefulSet.getMetadata().getName());
    }

    /**
     * Polls until {@code condition} holds, for at most four minutes; {@code description} completes
     * "not within 5 s: ...".
     */
    public void await(BooleanSupplier condition, String description) {
        await(condition, Await.PATIENCE, description);
    }

    /** The same with another limit, where a late answer is a wrong one. */
    public void await(BooleanSupplier condition, Duration limit, String description) {
        Await.until(condition, limit, () -> description);
    }

    /**
     * Returns the objects once they are like this. It follows a watch, for at most four minutes.
     */
    public <T extends HasMetadata> List<T> await(
            Informable<T> objects,
            Predicate<List<T>> condition,
            Function<List<T>, String> description) {
        return Await.until(objects, condition, Await.PATIENCE, description);
    }

    /** Fails unless {@code condition} holds all this time. */
    public void staysSo(BooleanSupplier condition, Duration time, String description) {
        long end = System.nanoTime() + time.toNanos();
        await(
                () -> {
                    if (!condition.getAsBoolean()) {
                        throw new ControlPlaneException("did not stay so: " + description);
                    }
                    return System.nanoTime() - end >= 0;
                },
                description);
    }

    /** The events about a pod so far, in no particular order. */
    public List<Event> events(String namespace, String pod) {
        return objects.events(namespace, pod);
    }

    /**
     * Applies a CustomResourceDefinition (YAML or JSON) server-side; returns when it is
     * established.
     */
    public void applyCrd(String text) {
        objects.applyCrd(text);
    }

    /**
     * Gives a user all that a kube-scheduler may do; with leader election it needs a Role for its
     * Lease besides.
     */
    public void grantScheduling(String user) {
        objects.grantScheduling(user);
    }

    /** Starts a kube-scheduler; returns when it schedules. */
    public void startScheduler(SchedulerOptions options) {
        if (options.name().equals(SchedulerOptions.DEFAULT_NAME)) {
            lastOptions = options;
        }
        runner.schedulers().start(options);
    }

    /** Starts kube-scheduler again as it was last. */
    public void startScheduler() {
        startScheduler(lastOptions);
    }

    /** Stops the default kube-scheduler. */
    public void stopScheduler() {
        stopScheduler(SchedulerOptions.DEFAULT_NAME);
    }

    /** Stops the kube-scheduler of this process name. */
    public void stopScheduler(String name) {
        runner.schedulers().stop(name);
    }

    /** The default kube-scheduler's metrics, Prometheus text. */
    public String schedulerMetrics() {
        return schedulerMetrics(SchedulerOptions.DEFAULT_NAME);
    }

    /** A kube-scheduler's metrics, Prometheus text. */
    public String schedulerMetrics(String name) {
        return runner.schedulers().metrics(name);
    }

    /**
     * Starts what an installed Deployment describes: each of its pods as processes of this machine,
     * with the ConfigMaps, Secrets and permissions that they would have on a node. The API server
     * reaches them by their Service. Returns when all are ready. The pods that {@code kubectl get
     * pods} shows are simulated ones, and say nothing about these. A second call starts further
     * pods beside them, as a rolling update does.
     *
     * @param holdfast the command that stands for the entry point of the image holdfast
     */
    public List<LocalPod> runDeployment(String namespace, String name, List<String> holdfast) {
        return runner.simulated().pods().start(namespace, name, holdfast);
    }

    /**
     * Starts kube-schedulers and containers that ended, as a kubelet does; returns without waiting
     * until they are ready.
     */
    public void restartEnded() {
        runner.schedulers().restartEnded();
        runner.simulated().pods().restartEnded();
    }

    /**
     * The instances that have ended without an order since the last call, each with the end of its
     * log.
     */
    public List<String> takeCrashes() {
        return runner.takeCrashes();
    }

    /** Closes the API server's connections to Services. Each new one goes to a random ready pod. */
    public void cutServiceConnections() {
        runner.simulated().services().cutConnections();
    }

    /** Stops a component; returns when it is gone. */
    public void stop(Component component) {
        runner.stop(component);
    }

    /** Starts a stopped component on the same address; returns when it serves. */
    public void start(Component component) {
        runner.start(component);
    }

    /**
     * Makes changes and then brings etcd back from a backup that was made before them. Its revision
     * goes back, too, as with {@code etcdutl snapshot restore} without {@code --bump-revision}.
     */
    public void undo(Runnable changes) {
        runner.undo(changes);
    }

    /** The log so far of a component, a scheduler by its process name, or "kwok". */
    public String logs(String component) {
        return runner.logs(component);
    }

    /**
     * Deletes the nodes, volumes, StorageClasses and namespaces of earlier tests, and stops their
     * provisioners and schedulers. Definitions, roles and the namespace {@code holdfast} stay.
     */
    public void clear() {
        provisioners.forEach(ZonalDisks::close);
        provisioners.clear();
        longhorns.forEach(SimulatedLonghorn::remove);
        longhorns.clear();
        runner.stopSchedulersOfTests();
        lastOptions = SchedulerOptions.standard();
        Leftovers.delete(client());
    }

    Site site() {
        return runner.site();
    }

    /** It ends with the cluster. */
    void own(OperatorProcess operator) {
        operators.add(operator);
    }

    String logTails() {
        return runner.tails()
                + operators.stream().map(OperatorProcess::tail).collect(Collectors.joining());
    }

    void close() {
        operators.forEach(OperatorProcess::close);
        provisioners.forEach(ZonalDisks::close);
        longhorns.forEach(SimulatedLonghorn::stop);
        runner.close();
    }
}
