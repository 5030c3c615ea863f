package dev.holdfast.oracle;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * A small cluster with one policy, as plain Kubernetes objects. Nothing in it changes: each step
 * gives another world.
 */
record World(List<Tree> objects, Tree policy) {
    static String name(Tree object) {
        return object.at("metadata", "name").text("");
    }

    /** The claims that a pod mounts. */
    static List<String> claims(Tree pod) {
        return pod.at("spec", "volumes").items().stream()
                .flatMap(volume -> volume.at("persistentVolumeClaim", "claimName").maybe().stream())
                .toList();
    }

    List<Tree> all(String kind) {
        return objects.stream().filter(object -> object.at("kind").text("").equals(kind)).toList();
    }

    /** The object of this kind and name; an empty tree if there is none. */
    Tree one(String kind, String name) {
        return all(kind).stream()
                .filter(object -> name(object).equals(name))
                .findFirst()
                .orElse(new Tree(null));
    }

    /** The names of the pods that no node was chosen for. */
    List<String> pending() {
        return all("Pod").stream()
                .filter(pod -> !pod.at("spec", "nodeName").present())
                .map(World::name)
                .toList();
    }

    /** The names of the pods that are bound. */
    List<String> bound() {
        return all("Pod").stream()
                .filter(pod -> pod.at("spec", "nodeName").present())
                .map(World::name)
                .toList();
    }

    /** The pod runs on the node; a volume that was not there yet is made there. */
    World bind(String pod, String node) {
        World bound = change("Pod", pod, tree -> status(tree.with(node, "spec", "nodeName"), true));
        for (String claim : claims(one("Pod", pod))) {
            if (!one("PersistentVolumeClaim", claim).at("spec", "volumeName").present()) {
                bound = bound.provisioned(claim, node);
            }
        }
        return bound;
    }

    /** Makes the volume of a claim, as its StorageClass does for a pod on that node. */
    private World provisioned(String claim, String node) {
        String storage =
                one("PersistentVolumeClaim", claim).at("spec", "storageClassName").text("");
        // A storage system that keeps two copies has the second on the next node.
        List<Tree> nodes = new ArrayList<>(all("Node"));
        Collections.rotate(nodes, -nodes.indexOf(one("Node", node)));
        List<Tree> copies = nodes.subList(0, Math.min(2, nodes.size()));
        String volume = "pv-" + claim;
        return add(KubernetesObjects.volume(volume, storage, copies))
                .change(
                        "PersistentVolumeClaim",
                        claim,
                        tree -> tree.with(volume, "spec", "volumeName"));
    }

    /** The pod was deleted and its controller recreated it; its volumes stay. */
    World recreate(String pod) {
        return change(
                "Pod",
                pod,
                tree ->
                        status(tree.with(null, "spec", "nodeName"), false)
                                .with(null, "metadata", "deletionTimestamp"));
    }

    World delete(String pod) {
        return without("Pod", pod);
    }

    World notReady(String node) {
        return change("Node", node, tree -> status(tree, false));
    }

    World ready(String node) {
        return change("Node", node, tree -> status(tree, true));
    }

    World cordon(String node) {
        return change("Node", node, tree -> tree.with(true, "spec", "unschedulable"));
    }

    /** The node is deleted; pods there are recreated. */
    World removeNode(String node) {
        World left = without("Node", node);
        for (Tree pod : all("Pod")) {
            if (pod.at("spec", "nodeName").text("").equals(node)) {
                left = left.recreate(name(pod));
            }
        }
        return left;
    }

    World add(List<Tree> others) {
        List<Tree> more = new ArrayList<>(objects);
        more.addAll(others);
        return new World(more, policy);
    }

    static Tree status(Tree object, boolean ready) {
        Tree conditions =
                Tree.yaml("[{type: Ready, status: '%s'}]".formatted(ready ? "True" : "False"));
        String phase = ready ? "Running" : "Pending";
        Tree changed = object.with(conditions.value(), "status", "conditions");
        return object.at("kind").text("").equals("Pod")
                ? changed.with(phase, "status", "phase")
                : changed;
    }

    private World without(String kind, String name) {
        List<Tree> left = new ArrayList<>(objects);
        left.removeIf(tree -> tree.at("kind").text("").equals(kind) && name(tree).equals(name));
        return new World(left, policy);
    }

    World change(String kind, String name, UnaryOperator<Tree> change) {
        List<Tree> changed = new ArrayList<>(objects);
        changed.replaceAll(tree ->
                tree.at("kind").text("").equals(kind) && name(tree).equals(name)
                        ? change.apply(tree)
                        : tree);
        return new World(changed, policy);
    }

    /** YAML, the policy first. */
    @Override
    public String toString() {
        return policy + "" + new Tree(objects.stream().map(Tree::value).toList());
    }
}
