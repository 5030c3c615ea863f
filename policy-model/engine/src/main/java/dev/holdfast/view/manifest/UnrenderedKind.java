package dev.holdfast.view.manifest;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * The kinds of objects that stand for manifests which a dry run does not see. Holdfast renders
 * nothing itself, so its answer names them and says how to render them.
 */
public enum UnrenderedKind {
    HelmRelease("helm.toolkit.fluxcd.io", "helm template NAME CHART -n NAMESPACE -f VALUES"),
    /** A chart that k3s or RKE2 installs. */
    HelmChart("helm.cattle.io", "helm template NAME CHART -n NAMESPACE -f VALUES"),
    /** A Kustomization of Flux, or Kustomize's own file. */
    Kustomization(
            "kustomize.toolkit.fluxcd.io",
            "flux build kustomization NAME --path FOLDER --kustomization-file FILE --dry-run"),
    Application("argoproj.io", "argocd app manifests NAME"),
    ApplicationSet("argoproj.io", "argocd app manifests NAME"),
    /** A template of the Flux Operator. */
    ResourceSet("fluxcd.controlplane.io", "flux-operator build resourceset -f FILE"),
    /** A repository that Fleet deploys. */
    GitRepo("fleet.cattle.io", "kubectl kustomize FOLDER"),
    /** A chart that Fleet installs. */
    HelmOp("fleet.cattle.io", "helm template NAME CHART -n NAMESPACE -f VALUES");

    private final String group;
    private final String command;

    UnrenderedKind(String group, String command) {
        this.group = group;
        this.command = command;
    }

    /** Whether an object of this API group and kind is one. */
    public static boolean has(String group, String kind) {
        return of(kind).filter(found ->
                        group.equals(found.group)
                                || (found == HelmRelease && group.endsWith(".fluxcd.io"))
                                || (found == Kustomization && group.startsWith("kustomize.")))
                .isPresent();
    }

    /** The API group in which a cluster stores it. */
    public String group() {
        return group;
    }

    /** Returns the one of this name. Other API groups may have a kind of the same name. */
    public static Optional<UnrenderedKind> of(String kind) {
        return Stream.of(values()).filter(each -> each.name().equals(kind)).findFirst();
    }

    /** Says how to get its manifests judged, as a clause. */
    public String howToRender() {
        return "render it, and plan the result: "
                + command
                + " | holdfast plan -f -"
                + switch (this) {
                    case Kustomization -> " (without Flux: kubectl kustomize FOLDER)";
                    case GitRepo -> " (for a chart: helm template)";
                    default -> "";
                };
    }
}
