package dev.holdfast.harness;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/**
 * Nodes with kubelet, containerd and kube-proxy, each a {@link Box}. They hang on the bridge of one
 * more box, the hub, in whose network the API server runs. Addresses are in the script machine.
 */
final class RealMachines implements Machines {
    /** The API server's address for nodes. */
    static final String HUB = "10.200.0.1";

    /** Its address for pods: the first of the Services. */
    static final String API_SERVICE = "10.0.0.1";

    private static final int MOST_NODES = 9;

    private record Machine(int number, Box box, Map<String, String> labels) {}

    private final NodeKit kit;
    private final Site site;
    private final Box hub;
    private final NodeImages images;
    private final ServiceNames names;

    /** Its kubeconfigs name the API server as nodes reach it. */
    private final Workspace inside;

    private final Map<String, Machine> machines = new ConcurrentSkipListMap<>();
    private final List<Tunnel> tunnels = new CopyOnWriteArrayList<>();

    RealMachines(NodeKit kit, Site site, int apiServerPort) {
        this.kit = kit;
        this.site = site;
        this.hub = new Box(kit, site, "hub");
        Workspace workspace = site.workspace();
        this.names = new ServiceNames(workspace.directory().resolve("names"));
        this.images = new NodeImages(kit, workspace.directory());
        this.inside =
                new Workspace(
                        workspace.directory(),
                        "https://" + HUB + ":" + apiServerPort,
                        workspace.certificates());
    }

    NodeImages images() {
        return images;
    }

    /** A loopback port of this machine that leads to a pod or a Service. */
    int forward(String address, int port) {
        int near = Ports.free();
        tunnel(near, address, port);
        return near;
    }

    private void tunnel(int near, String address, int port) {
        List<String> socat =
                hub.inside(
                        List.of(
                                "socat",
                                "STDIO",
                                "TCP:%s:%d,nodelay,connect-timeout=2".formatted(address, port)));
        tunnels.add(new Tunnel(near, () -> Tunnel.End.of(socat)));
    }

    @Override
    public void prepare() {
        site.workspace()
                .certificates()
                .client("kube-apiserver", List.of("system:masters"))
                .write(site.workspace().directory(), "kubelet-client");
        hub.switchOn();
        hub.machine("hub", names.directory().toString());
    }

    @Override
    public List<String> inNetwork(List<String> command, int port) {
        tunnel(port, "127.0.0.1", port);
        return hub.inNetwork(command);
    }

    @Override
    public List<String> apiServerFlags() {
        return List.of(
                "--advertise-address=" + HUB,
                "--enable-admission-plugins=NodeRestriction",
                "--kubelet-client-certificate=" + site.workspace().file("kubelet-client.crt"),
                "--kubelet-client-key=" + site.workspace().file("kubelet-client.key"),
                "--kubelet-preferred-address-types=InternalIP");
    }

    @Override
    public void start() {
        images.addPause();
    }

    @Override
    public synchronized List<String> provide(NodeSpec spec) {
        if (machines.size() + spec.count() > MOST_NODES) {
            throw new ControlPlaneException("a cluster has at most " + MOST_NODES + " real nodes");
        }
        if (machines.isEmpty()) {
            names.follow(site.client().get());
        }
        var made = new ArrayList<String>();
        while (made.size() < spec.count()) {
            String name = spec.name(machines.size());
            var machine =
                    new Machine(machines.size() + 1, new Box(kit, site, name), spec.allLabels());
            machines.put(name, machine);
            boot(machine);
            if (machine.number() == 1) {
                // Without a Node of its name, kube-proxy waits for half a minute.
                startProxy(hub, name);
            }
            made.add(name);
        }
        return made;
    }

    private void boot(Machine machine) {
        Box box = machine.box();
        String number = Integer.toString(machine.number());
        box.switchOn();
        hub.plug(machine.number(), box);
        box.machine("runtime", number);
        images.supply(box);
        box.machine(
                "kubelet",
                number,
                kit.binaries().directory().toString(),
                inside.kubeconfigFor("system:node:" + box.name(), List.of("system:nodes"))
                        .toString(),
                inside.file("authority.crt"),
                // As with the defaults of Kubernetes, 40 and 50.
                Long.toString(site.settings().nodeMonitorGracePeriod().toSeconds() * 4 / 5),
                machine.labels().entrySet().stream()
                        .map(label -> label.getKey() + "=" + label.getValue())
                        .collect(Collectors.joining(",", "--node-labels=", "")));
        startProxy(box, box.name());
    }

    private void startProxy(Box box, String node) {
        box.machine(
                "proxy",
                kit.binaries().directory().toString(),
                inside.kubeconfigFor("system:kube-proxy", List.of()).toString(),
                node);
    }

    @Override
    public void format(LocalVolume volume) {
        machine(volume.node()).box().run(List.of("mkdir", "-p", volume.path()));
    }

    @Override
    public void fail(String node) {
        machine(node).box().cutPower();
    }

    @Override
    public void heal(String node) {
        boot(machine(node));
    }

    private Machine machine(String node) {
        Machine machine = machines.get(node);
        if (machine == null) {
            throw new ControlPlaneException("no node " + node + "; there are " + machines.keySet());
        }
        return machine;
    }

    @Override
    public String podImage() {
        return NodeImages.PAUSE;
    }

    @Override
    public String tails() {
        return machines.values().stream()
                .map(machine -> machine.box().tail())
                .collect(Collectors.joining());
    }

    /** The hub serves the API server to its end; the watchdog stops it. */
    @Override
    public void close() {
        machines.values().forEach(machine -> machine.box().cutPower());
        tunnels.forEach(Tunnel::close);
    }
}
