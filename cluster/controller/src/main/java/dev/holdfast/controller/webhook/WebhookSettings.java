package dev.holdfast.controller.webhook;

import dev.holdfast.cluster.LocalityNamespaces;
import dev.holdfast.cluster.storage.StorageProfile;
import dev.holdfast.presets.generate.NewPods;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * How the API server reaches the webhooks.
 *
 * @param namespace the instance's own, in which no pod is prepared
 * @param failClosed whether pods of policies with {@code Enforce} are not created while no instance
 *     answers
 * @param ownScheduler whether members are sent to the kube-scheduler that Holdfast brings along
 * @param storage the storage systems whose pods serve copies of volumes, and are evicted in a drain
 * @param operators the users that are operators of all policies
 * @param firstPods absent where the first pods of a database do not wait for its policy
 * @param locality absent where no pod without a policy is placed
 */
public record WebhookSettings(
        String namespace,
        Address address,
        boolean failClosed,
        boolean ownScheduler,
        List<StorageProfile> storage,
        Set<String> operators,
        Optional<FirstPods> firstPods,
        Optional<LocalityNamespaces> locality) {

    public WebhookSettings {
        storage = List.copyOf(storage);
        operators = Set.copyOf(operators);
    }

    /**
     * Which pods may be the first of a database.
     *
     * @param everywhere whether namespaces without the label are protected
     * @param except those that are protected only by their label
     */
    public record FirstPods(NewPods pods, boolean everywhere, Set<String> except) {
        public FirstPods {
            except = Set.copyOf(except);
        }
    }

    /** Where the webhooks are. */
    public sealed interface Address {
        /** A Service in the instance's namespace. */
        record OfService(String name, int port) implements Address {}

        /** A URL without a path, where the API server is not in the cluster's network. */
        record OfUrl(String base) implements Address {}
    }

    /**
     * Whether pods of this namespace pass the webhooks. Holdfast must be able to start while no
     * instance runs.
     */
    boolean prepares(String podsOf) {
        return !unprepared().contains(podsOf);
    }

    /** The namespaces whose pods do not pass the webhooks. */
    List<String> unprepared() {
        return List.of(namespace, "kube-system");
    }
}
