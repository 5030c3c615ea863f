package dev.holdfast.cluster.live;

import dev.holdfast.cluster.object.Field;
import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.cluster.object.ObjectReader;
import dev.holdfast.kube.ApiErrors;
import dev.holdfast.kube.ApiLists;
import dev.holdfast.kube.ApiResource;
import dev.holdfast.kube.ClusterClient;
import dev.holdfast.kube.ListRequest;
import dev.holdfast.kube.Permission;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * One resource of a {@link CommandView}. It is watched if the user may do that, and else listed
 * again.
 */
final class CommandSource {
    /** A watch that is behind for so long has lost its connection without a word. */
    private static final Duration CATCH_UP = Duration.ofSeconds(3);

    private static final Duration FIRST_PAUSE = Duration.ofMillis(10);
    private static final Duration LONGEST_LIST = Duration.ofMinutes(10);

    private final KubernetesClient client;
    private final ResourceWatch source;
    private final boolean watched;
    private boolean served = true;
    private volatile Instant listedAt = Instant.MIN;

    /** Begins the watch, if there can be one. */
    CommandSource(KubernetesClient client, ResourceWatch source) {
        this.client = client;
        this.source = source;
        ApiResource resource = source.resource();
        boolean mayWatch =
                Permission.to("watch", resource.group(), resource.plural()).isGranted(client);
        try {
            served = ApiLists.served(client, resource, "").isPresent();
        } catch (KubernetesClientException e) {
            if (!ApiErrors.isForbidden(e)) {
                throw e;
            }
            mayWatch = false;
        }
        this.watched = mayWatch && served;
        if (watched) {
            source.watch();
        }
    }

    /** Lists it if it is not watched, and was last listed before this time. */
    synchronized void listIfBefore(Instant time) {
        if (!watched && listedAt.isBefore(time)) {
            ApiResource resource = source.resource();
            served =
                    served
                            || client.supports(
                                    resource.group() + "/" + resource.version(), resource.kind());
            Instant start = Instant.now();
            if (served) {
                source.listAgain();
            } else {
                source.listNothing();
            }
            listedAt = start;
        }
    }

    /**
     * Returns when its watch stands, and has told all that it has heard.
     *
     * @throws KubernetesClientException when that does not come
     */
    void awaitWatch() throws InterruptedException {
        Instant start = Instant.now();
        Instant listing = start;
        while (watched && !(source.isCurrent() && source.hasToldAll())) {
            Instant now = Instant.now();
            listing =
                    source.isReceiving() || (!source.isListed() && source.problem() == null)
                            ? now
                            : listing;
            if (now.isAfter(listing.plus(CATCH_UP)) || now.isAfter(start.plus(LONGEST_LIST))) {
                source.ask(ClusterClient.impatient(client), ResourceWatch.LAST_ATTEMPT);
                throw new KubernetesClientException(
                        source.name()
                                + " are not watched"
                                + Optional.ofNullable(source.problem())
                                        .map(": "::concat)
                                        .orElse(""));
            }
            Thread.sleep(FIRST_PAUSE);
        }
    }

    /** The API server's words, if the user may not list it. */
    Optional<String> refusal() {
        return Optional.ofNullable(source.problem()).filter(_ -> !watched && source.isForbidden());
    }

    /**
     * Those of some objects, and of a list that should have them, that it knows otherwise than that
     * list.
     */
    Map<ObjectId, Optional<String>> differing(ListRequest list, Collection<ObjectId> expected) {
        Map<ObjectId, Optional<String>> versions = new HashMap<>();
        expected.forEach(id -> versions.put(id, Optional.empty()));
        list.without(ObjectReader.UNREAD.of(source.resource()))
                .all(
                        client,
                        tree ->
                                versions.put(
                                        ObjectId.of(tree),
                                        Field.root(tree)
                                                .at("metadata")
                                                .at("resourceVersion")
                                                .nonEmptyText()));
        versions.entrySet().removeIf(each -> each.getValue().equals(source.version(each.getKey())));
        return versions;
    }

    /**
     * Reads one object, and waits until it has heard of that version. False if its watch does not
     * bring it.
     */
    boolean confirm(ObjectId id) throws InterruptedException {
        // A list, because the user need not have the permission to get it.
        ListRequest one =
                ListRequest.of(source.resource(), id.namespace())
                        .where("metadata.name=" + id.name());
        Instant start = Instant.now();
        Set<Optional<String>> read = new HashSet<>();
        for (Duration pause = FIRST_PAUSE;
                !read.contains(source.version(id));
                pause = pause.multipliedBy(2)) {
            Map<ObjectId, Optional<String>> newer = differing(one, List.of(id));
            if (newer.isEmpty()) {
                break;
            }
            if (!watched) {
                listIfBefore(start);
                break;
            }
            if (pause.compareTo(CATCH_UP) > 0) {
                return false;
            }
            read.addAll(newer.values());
            Thread.sleep(pause);
        }
        return true;
    }

    void startOver() {
        if (watched) {
            source.startOver();
        }
    }
}
