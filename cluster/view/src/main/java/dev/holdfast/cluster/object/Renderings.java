package dev.holdfast.cluster.object;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the HelmReleases, HelmCharts, Kustomizations and Argo CD Applications of a manifest whose
 * rendering is in that manifest too. It goes by the labels that charts, {@code flux build} and Argo
 * CD put on their objects.
 */
public final class Renderings {
    private enum Tool {
        HELM,
        FLUX,
        ARGO
    }

    private record Source(Tool tool, String namespace, String name) {}

    private final Map<ObjectId, Source> wanted = new HashMap<>();
    private final Set<Source> found = new HashSet<>();

    /**
     * Notes an object of the manifest.
     *
     * @param makesPods whether it is a workload. A claim or a Secret proves no rendering of a
     *     chart, since people give them Helm's labels so that a release adopts them
     */
    public void add(ObjectId id, Map<?, ?> object, boolean makesPods) {
        source(id, object).ifPresent(source -> wanted.put(id, source));
        Map<?, ?> labels = at(at(object, "metadata"), "labels");
        text(labels, "kustomize.toolkit.fluxcd.io/name")
                .ifPresent(name ->
                        found.add(
                                new Source(
                                        Tool.FLUX,
                                        text(labels, "kustomize.toolkit.fluxcd.io/namespace")
                                                .orElse(id.namespace()),
                                        name)));
        text(at(at(object, "metadata"), "annotations"), "argocd.argoproj.io/tracking-id")
                .map(tracking -> tracking.replaceFirst(":.*", ""))
                .or(() -> text(labels, "argocd.argoproj.io/instance"))
                // Before Argo CD 3 this label was its mark. Others use it too, so only a workload
                // counts.
                .or(() ->
                        text(labels, "app.kubernetes.io/instance")
                                .filter(_ -> makesPods && id.group().equals("apps")))
                // An Application outside Argo CD's namespace is called NAMESPACE_NAME.
                .ifPresent(
                        name -> found.add(new Source(Tool.ARGO, "", name.replaceFirst(".*_", ""))));
        if (makesPods && !wanted.containsKey(id)) {
            // Some charts set no labels, and name their workload after the release. A database's
            // custom resource beside the release often has that name, too.
            if (id.group().equals("apps")) {
                found.add(new Source(Tool.HELM, id.namespace(), id.name()));
            }
            Stream.of(labels, at(at(at(at(object, "spec"), "template"), "metadata"), "labels"))
                    .filter(Renderings::isOfHelm)
                    .flatMap(its ->
                            Stream.of("app.kubernetes.io/instance", "release")
                                    .flatMap(key -> text(its, key).stream()))
                    .forEach(release -> found.add(new Source(Tool.HELM, id.namespace(), release)));
        }
    }

    /** Returns whether an object stands for manifests, and those were added too. */
    public boolean has(ObjectId id) {
        return wanted.containsKey(id) && found.contains(wanted.get(id));
    }

    private static Optional<Source> source(ObjectId id, Map<?, ?> object) {
        Map<?, ?> spec = at(object, "spec");
        Optional<String> target = text(spec, "targetNamespace");
        String namespace = target.orElse(id.namespace());
        return switch (id.type()) {
            // https://fluxcd.io/flux/components/helm/helmreleases/#release-name
            case "HelmRelease.helm.toolkit.fluxcd.io" ->
                    Optional.of(
                            new Source(
                                    Tool.HELM,
                                    namespace,
                                    text(spec, "releaseName")
                                            .orElse(
                                                    target.map(it -> it + "-").orElse("")
                                                            + id.name())));
            case "HelmChart.helm.cattle.io" ->
                    Optional.of(new Source(Tool.HELM, namespace, id.name()));
            case "Kustomization.kustomize.toolkit.fluxcd.io" ->
                    Optional.of(new Source(Tool.FLUX, id.namespace(), id.name()));
            case "Application.argoproj.io" -> Optional.of(new Source(Tool.ARGO, "", id.name()));
            default -> Optional.empty();
        };
    }

    /** Kustomize often gives the instance label to a database beside the release, too. */
    private static boolean isOfHelm(Map<?, ?> labels) {
        return "Helm".equals(labels.get("app.kubernetes.io/managed-by"))
                || "Helm".equals(labels.get("heritage"))
                || labels.containsKey("helm.sh/chart")
                || labels.containsKey("chart");
    }

    private static Map<?, ?> at(Map<?, ?> object, String field) {
        return object.get(field) instanceof Map<?, ?> inner ? inner : Map.of();
    }

    private static Optional<String> text(Map<?, ?> object, String field) {
        return object.get(field) instanceof String text && !text.isEmpty()
                ? Optional.of(text)
                : Optional.empty();
    }
}
