package dev.holdfast.dryrun.plan;

import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.policy.document.NearestWord;
import dev.holdfast.reason.ToDo;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.ListedFact;
import dev.holdfast.view.manifest.ManifestObject;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;

/**
 * Names the namespaces of a manifest's workloads that are neither in the cluster nor in the
 * manifest. Helm can create one. But after a typo, the plan is about new pods instead of those that
 * run.
 */
final class MissingNamespaces {
    private MissingNamespaces() {}

    static void check(Situation situation, Manifests applied, PlanObjections objections) {
        Set<String> missing = new TreeSet<>();
        for (ManifestObject object : applied.objects()) {
            if (object.use() == ManifestObject.Use.planned) {
                missing.add(object.name().substring(0, Math.max(0, object.name().indexOf('/'))));
            }
        }
        ClusterView view = situation.view();
        missing.removeIf(name ->
                name.equals("default")
                        || view.hasPods(name)
                        || !view.statefulSets(name).isEmpty()
                        || !view.idleClaims(name).isEmpty()
                        || !view.policies(name).isEmpty()
                        || view.protection(name).isPresent()
                        || view.listed()
                                .about(ListedFact.NamespaceLabels.class, name)
                                .findAny()
                                .isPresent());
        applied.objects().stream()
                .filter(object -> object.kind().equals("Namespace"))
                .forEach(object -> missing.remove(object.name()));
        if (missing.isEmpty() || !situation.everyPod()) {
            return;
        }
        Set<String> known = new HashSet<>();
        view.forEachPod(pod -> known.add(pod.namespace()));
        view.listed().all(ListedFact.NamespaceLabels.class).forEach(each -> known.add(each.name()));
        for (String name : missing) {
            // team-7 beside team-6 is no typo.
            NearestWord.to(
                            name,
                            known.stream()
                                    .filter(other ->
                                            !withoutDigits(other).equals(withoutDigits(name)))
                                    .toList())
                    .ifPresentOrElse(
                            meant ->
                                    objections.doubtPodsLeftOut(
                                            "the namespace %s is neither in the cluster nor in the manifest, and resembles %s"
                                                    .formatted(name, meant),
                                            ToDo.of(
                                                    "correct the namespace, or add its Namespace object to the manifest")),
                            () ->
                                    objections.note(
                                            "There is no namespace %s yet, so its workloads count as new."
                                                    .formatted(name)));
        }
    }

    private static String withoutDigits(String name) {
        return name.replaceAll("[0-9]", "");
    }
}
