package dev.holdfast.cluster.live;

import dev.holdfast.kube.ApiErrors;
import dev.holdfast.kube.ApiResource;
import io.fabric8.kubernetes.api.model.APIResource;
import io.fabric8.kubernetes.api.model.GroupVersionForDiscovery;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A storage system's CustomResourceDefinitions may be installed or removed while Holdfast runs.
 * This class polls the API server's discovery, and reports which of the wanted resources it serves,
 * so that their watches start and end. To save requests, one list of the API groups answers for all
 * groups that are not installed. For one thread.
 */
final class ServedResources {
    /**
     * The list of groups, and a group that lacks a wanted kind, are requested in each of the first
     * this many calls of {@link #look}, and then once in this many.
     */
    private static final int LOOKS = 6;

    private final KubernetesClient client;
    private final Map<String, List<ApiResource>> byVersion;
    private final Set<ApiResource> served = new HashSet<>();

    /** By the version of a group, in how many looks in a row it was there and answered. */
    private final Map<String, Integer> looks = new HashMap<>();

    /** The versions of groups in the last list; empty when it failed. */
    private Set<String> listed = Set.of();

    private long allLooks;

    ServedResources(KubernetesClient client, Stream<ApiResource> wanted) {
        this.client = client;
        this.byVersion =
                wanted.distinct()
                        .collect(
                                Collectors.groupingBy(
                                        each -> each.group() + "/" + each.version(),
                                        LinkedHashMap::new,
                                        Collectors.toList()));
    }

    /**
     * Reports the resources that have appeared or disappeared, and then {@link ViewEvent.Looked}.
     *
     * @param failing whether the watch of a resource fails, so that it may be gone
     */
    void look(Predicate<ApiResource> failing, Consumer<ViewEvent> tell) {
        if (isDue(++allLooks) || listed.isEmpty()) {
            listed = list();
        }
        Map<ApiResource, String> unknown = new HashMap<>();
        byVersion.forEach((version, resources) -> {
            int count = mayBeInstalled(version) ? looks.getOrDefault(version, 0) + 1 : 0;
            looks.put(version, count);
            boolean due = count > 0 && isDue(count);
            // Ask about a served resource only while its watch fails, and about any other when its
            // group is due.
            List<ApiResource> open =
                    resources.stream()
                            .filter(each -> served.contains(each) ? failing.test(each) : due)
                            .toList();
            try {
                if (!open.isEmpty()) {
                    ask(version, open, tell);
                }
            } catch (KubernetesClientException e) {
                open.forEach(each -> unknown.put(each, ApiErrors.of(e)));
                looks.remove(version);
            }
        });
        tell.accept(new ViewEvent.Looked(unknown));
    }

    private static boolean isDue(long look) {
        return look < LOOKS || look % LOOKS == 0;
    }

    /**
     * Whether a group's version may be served. Without the list of groups any may be, and the core
     * group is never in that list.
     */
    private boolean mayBeInstalled(String version) {
        return listed.isEmpty() || version.startsWith("/") || listed.contains(version);
    }

    private Set<String> list() {
        try {
            return Stream.ofNullable(client.getApiGroups())
                    .flatMap(list -> list.getGroups().stream())
                    .flatMap(group -> group.getVersions().stream())
                    .map(GroupVersionForDiscovery::getGroupVersion)
                    .collect(Collectors.toSet());
        } catch (KubernetesClientException _) {
            return Set.of();
        }
    }

    private void ask(String version, List<ApiResource> resources, Consumer<ViewEvent> tell) {
        Set<String> kinds =
                Stream.ofNullable(client.getApiResources(version.replaceFirst("^/", "")))
                        .flatMap(list -> list.getResources().stream())
                        .map(APIResource::getKind)
                        .collect(Collectors.toSet());
        for (ApiResource resource : resources) {
            if (kinds.contains(resource.kind()) && served.add(resource)) {
                tell.accept(new ViewEvent.Served(resource));
            } else if (!kinds.contains(resource.kind()) && served.remove(resource)) {
                tell.accept(new ViewEvent.Unserved(resource));
            }
        }
    }
}
