package dev.holdfast.controller.webhook;

import dev.holdfast.cluster.LocalityNamespaces;
import dev.holdfast.controller.installation.SchedulerFacts;
import dev.holdfast.controller.installation.StatusConfigMap;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.view.Change;
import dev.holdfast.view.PodNeeds;
import dev.holdfast.view.Schedulers;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.MutatingWebhook;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.MutatingWebhookConfiguration;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ServiceReference;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a command learns of an installation from its webhook configuration.
 *
 * @param settings give a view its aliases, the locality of the namespaces without the label, and
 *     the state of the cluster's own kube-scheduler
 * @param namespace the installation's; empty if the webhooks do not tell it
 * @param absent whether it is known that no webhook prepares pods
 */
public record InstalledLocality(List<Change> settings, Optional<String> namespace, boolean absent) {
    /** Nothing is learnt where the configuration cannot be read. */
    public static InstalledLocality read(KubernetesClient client) {
        @Nullable MutatingWebhookConfiguration read;
        try {
            read =
                    client.resources(MutatingWebhookConfiguration.class)
                            .withName(ConfigurationObjects.FIRST)
                            .get();
        } catch (KubernetesClientException _) {
            return new InstalledLocality(List.of(), Optional.empty(), false);
        }
        if (read == null || read.getWebhooks().isEmpty()) {
            return new InstalledLocality(List.of(), Optional.empty(), true);
        }
        List<MutatingWebhook> entries =
                read.getWebhooks().stream()
                        .filter(entry -> entry.getName().startsWith("locality"))
                        .toList();
        boolean all =
                entries.stream()
                        .anyMatch(entry -> entry.getName().startsWith(LocalityEntries.EVERYWHERE));
        List<Change> settings =
                new ArrayList<>(new LocalityNamespaces(all, leftOut(entries), Set.of()).defaults());
        Optional.ofNullable(read.getMetadata().getAnnotations().get(WellKnown.SCHEDULER_ALIASES))
                .ifPresent(names ->
                        settings.add(
                                new Change.AliasesPut(Set.copyOf(List.of(names.split(",", -1))))));
        Optional<String> namespace =
                Optional.ofNullable(read.getWebhooks().getFirst().getClientConfig().getService())
                        .map(ServiceReference::getNamespace);
        namespace
                .flatMap(its -> probed(client, its))
                .ifPresent(facts -> settings.add(new Change.SchedulerPut(facts.state())));
        return new InstalledLocality(settings, namespace, false);
    }

    /** Whether the leader has written that the cluster's own kube-scheduler is to call Holdfast. */
    public boolean usesClusterScheduler() {
        return settings.stream().anyMatch(Change.SchedulerPut.class::isInstance);
    }

    /** What the probes have shown of the cluster's own kube-scheduler. */
    public Schedulers.State schedulerState() {
        return settings.stream()
                .flatMap(change ->
                        change instanceof Change.SchedulerPut put
                                ? Stream.of(put.state())
                                : Stream.empty())
                .findFirst()
                .orElse(Schedulers.State.UNWATCHED);
    }

    private static Optional<SchedulerFacts> probed(KubernetesClient client, String namespace) {
        try {
            return new StatusConfigMap(client, namespace).readProbed();
        } catch (KubernetesClientException _) {
            return Optional.empty();
        }
    }

    private static Set<String> leftOut(List<MutatingWebhook> entries) {
        return entries.stream()
                .flatMap(entry -> entry.getNamespaceSelector().getMatchExpressions().stream())
                .filter(term ->
                        term.getKey().equals(PodNeeds.AffinityTerm.NAMESPACE_NAME)
                                && term.getOperator().equals("NotIn"))
                .flatMap(term -> term.getValues().stream())
                .collect(Collectors.toSet());
    }
}
