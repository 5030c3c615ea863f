package dev.holdfast.cluster.rest;

import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.cluster.object.StorageFact;
import dev.holdfast.cluster.storage.RestJoin;
import dev.holdfast.cluster.storage.RestReader;
import dev.holdfast.cluster.storage.RestRequests;
import dev.holdfast.cluster.storage.StorageProfile;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/**
 * Polls the REST server of a storage system once, with all requests that its storage profile lists.
 * The result is the server's objects, such as volumes and nodes, by request and id.
 *
 * <p>An incomplete list would look as if copies were gone. So the round fails as a whole if a
 * needed answer is missing, or if its pages do not fit together.
 */
public final class RestRound {
    /** The most pages of one answer, far more than any storage system needs. */
    private static final int MAX_PAGES = 10_000;

    private static final int MAX_OBJECTS = 1_000_000;

    /** What a gRPC gateway answers where a message is too large. */
    private static final int RESOURCE_EXHAUSTED = 429;

    /** What a server answers if it lacks a path, or refuses it to this client. */
    private static final Set<Integer> NOT_OFFERED = Set.of(401, 403, 404, 405, 501);

    private final RestClient client;
    private final StorageProfile profile;

    /** Returns what to keep in memory of each object of the current request, given its id. */
    private BiFunction<String, Map<?, ?>, Map<?, ?>> kept = (_, object) -> object;

    RestRound(RestClient client, StorageProfile profile) {
        this.client = client;
        this.profile = profile;
    }

    /**
     * Asks a server once.
     *
     * @param serverName what its certificate is checked for, where the address is that of a tunnel
     * @return the answer to each request by its name, with all pages in one
     */
    public static Map<String, Object> once(RestEndpoint endpoint, Optional<String> serverName)
            throws IOException, InterruptedException {
        try (RestClient client = new RestClient(endpoint, serverName)) {
            return new RestRound(client, endpoint.profile()).ask();
        }
    }

    /**
     * Makes all requests of the profile, including those that only commands need.
     *
     * @throws IOException when any answer about volumes is missing, because the others would
     *     mislead without it
     */
    private Map<String, Object> ask() throws IOException, InterruptedException {
        Map<String, Object> answers = new HashMap<>();
        for (RestRequests.Request request : profile.rest().orElseThrow().requests()) {
            try {
                answers.put(request.name(), request.answer(all(request).values()));
            } catch (IOException e) {
                if (!request.onlyCommands()) {
                    throw e;
                }
                // A request that the server does not offer is left out. Any other failure is
                // recorded.
                boolean notOffered =
                        e instanceof RestFailure failure && NOT_OFFERED.contains(failure.status());
                if (notOffered) {
                    continue;
                }
                answers.put(request.name(), Map.of(RestRequests.FAILED, true));
            }
        }
        return answers;
    }

    /**
     * Makes the requests that the running service needs. To save memory, an object is read as it
     * arrives and then dropped, once the answers that copies are joined with are there.
     *
     * @param facts gets the facts of each object
     * @return the answers that copies are joined with
     */
    Map<String, Map<String, Map<?, ?>>> read(BiConsumer<ObjectId, List<StorageFact>> facts)
            throws IOException, InterruptedException {
        List<String> linked =
                profile.copies().stream()
                        .flatMap(rules -> rules.links().stream())
                        .map(RestJoin::request)
                        .toList();
        Map<String, Map<String, Map<?, ?>>> answers = new HashMap<>();
        for (RestRequests.Request request : profile.rest().orElseThrow().requests()) {
            if (request.onlyCommands()) {
                continue;
            }
            if (answers.keySet().containsAll(linked)) {
                var reader = RestReader.each(profile, request.name(), answers, facts);
                kept =
                        (id, object) -> {
                            reader.accept(id, object);
                            return Map.of();
                        };
                // This passes each object to kept, which reports its facts and keeps only its id.
                var _ = all(request);
            } else {
                // An answer for a join is still to come, so these objects are read after the loop.
                kept = (_, object) -> request.trimmed(object);
                answers.put(request.name(), all(request));
            }
        }
        RestReader.read(profile, answers).forEach(facts);
        answers.keySet().retainAll(linked);
        return answers;
    }

    private Map<String, Map<?, ?>> all(RestRequests.Request request)
            throws IOException, InterruptedException {
        try {
            if (request.paging().isEmpty()) {
                return whole(request);
            }
            Map<String, Map<?, ?>> objects = new LinkedHashMap<>();
            pages(request, request.paging().get(), objects);
            return objects;
        } catch (RestFailure e) {
            if (request.optional() && e.status() == HttpURLConnection.HTTP_NOT_FOUND) {
                return Map.of();
            }
            throw e;
        }
    }

    /**
     * Makes a request without pages. If the server refuses the answer as too large, and the profile
     * says how, it asks for each object alone.
     */
    private Map<String, Map<?, ?>> whole(RestRequests.Request request)
            throws IOException, InterruptedException {
        try {
            return page(request, "").objects;
        } catch (RestFailure e) {
            if (e.status() != RESOURCE_EXHAUSTED || request.oneByOne().isEmpty()) {
                throw e;
            }
            return oneByOne(request, request.oneByOne().get());
        }
    }

    private Map<String, Map<?, ?>> oneByOne(RestRequests.Request request, RestRequests.OneByOne how)
            throws IOException, InterruptedException {
        if (!(how.ids().read(client.get(how.path())) instanceof List<?> ids)
                || ids.size() > MAX_OBJECTS) {
            throw new RestFailure(
                    how.path() + " answered no list of at most " + MAX_OBJECTS + " ids");
        }
        return each(request, how.each(), ids);
    }

    /** Asks for some volumes only, and returns their objects by id. */
    Map<String, Map<?, ?>> volumes(RestRequests.OneVolume how, Set<String> names)
            throws IOException, InterruptedException {
        RestRequests.Request request =
                profile.rest().orElseThrow().requests().stream()
                        .filter(each -> each.name().equals(how.request()))
                        .findFirst()
                        .orElseThrow();
        if (how.path().isPresent()) {
            return each(request, how.path().get(), names);
        }
        Map<String, Map<?, ?>> objects =
                page(
                                request,
                                names.stream()
                                        .map(name ->
                                                how.parameter().orElseThrow()
                                                        + "="
                                                        + URLEncoder.encode(
                                                                name, StandardCharsets.UTF_8))
                                        .collect(Collectors.joining("&")))
                        .objects;
        objects.keySet().removeIf(id -> !names.contains(RestRequests.OneVolume.nameIn(id)));
        return objects;
    }

    private Map<String, Map<?, ?>> each(
            RestRequests.Request request, String prefix, Collection<?> ids)
            throws IOException, InterruptedException {
        Map<String, Map<?, ?>> objects = new LinkedHashMap<>();
        for (Object each : ids) {
            String id = String.valueOf(each);
            String path =
                    prefix + URLEncoder.encode(id, StandardCharsets.UTF_8).replace("+", "%20");
            try {
                if (!(client.get(path) instanceof Map<?, ?> object)
                        || !isCalled(id, request, object)) {
                    throw new RestFailure(path + " answered something else than " + id);
                }
                String own = request.id().text(object);
                objects.put(own, kept.apply(own, object));
            } catch (RestFailure e) {
                // An object may be deleted after it was listed.
                if (e.status() != HttpURLConnection.HTTP_NOT_FOUND) {
                    throw e;
                }
            }
        }
        return objects;
    }

    private boolean isCalled(String name, RestRequests.Request request, Map<?, ?> object) {
        return request.id().text(object).equals(name)
                || profile.volume()
                        .filter(volume -> volume.aliasOf(object).equals(name))
                        .isPresent();
    }

    private void pages(
            RestRequests.Request request,
            RestRequests.Paging paging,
            Map<String, Map<?, ?>> objects)
            throws IOException, InterruptedException {
        // A page is addressed by a token from the page before, or else by an offset.
        String start = paging.next().isPresent() ? "" : "0";
        String last = "";
        for (int page = 0; page < MAX_PAGES; page++) {
            Page answer = page(request, query(paging, start));
            SequencedMap<String, Map<?, ?>> items = answer.objects;
            check(request, paging, objects, items, last);
            objects.putAll(items);
            String next = next(paging, answer.rest, objects.size(), items.size());
            if (next.isEmpty()) {
                return;
            }
            if (next.equals(start)) {
                throw new RestFailure(request.path() + " has a page that leads to itself");
            }
            start = next;
            last = items.isEmpty() ? "" : items.lastEntry().getKey();
        }
        throw new RestFailure(request.path() + " has more than " + MAX_PAGES + " pages");
    }

    /**
     * Checks that a page continues the pages before it. Where pages are addressed by an offset,
     * each is asked to begin with the last object of the page before. If it does not, objects came
     * or went between the two requests, and one could be missed.
     */
    private static void check(
            RestRequests.Request request,
            RestRequests.Paging paging,
            Map<String, Map<?, ?>> before,
            SequencedMap<String, Map<?, ?>> items,
            String last)
            throws RestFailure {
        int twice = (int) items.keySet().stream().filter(before::containsKey).count();
        boolean overlaps = paging.next().isEmpty() && !before.isEmpty();
        boolean fits =
                overlaps ? twice == 1 && items.firstEntry().getKey().equals(last) : twice == 0;
        if (!fits) {
            throw new RestFailure(
                    request.path()
                            + " changed between two pages, or does not know the parameter "
                            + paging.start());
        }
        if (before.size() + items.size() > MAX_OBJECTS) {
            throw new RestFailure(request.path() + " has more than " + MAX_OBJECTS + " objects");
        }
    }

    private static String next(RestRequests.Paging paging, Object answer, int objects, int items) {
        if (paging.next().isPresent()) {
            return paging.next().get().text(answer);
        }
        // After a full page, the next begins with its last object, so that check can compare.
        return items == paging.size() ? String.valueOf(objects - 1) : "";
    }

    private static String query(RestRequests.Paging paging, String start) {
        String size = paging.limit() + "=" + paging.size();
        return start.isEmpty()
                ? size
                : size
                        + "&"
                        + paging.start()
                        + "="
                        + URLEncoder.encode(start, StandardCharsets.UTF_8);
    }

    /** The objects of one answer, and its other fields. */
    private record Page(SequencedMap<String, Map<?, ?>> objects, Object rest) {}

    private Page page(RestRequests.Request request, String query)
            throws IOException, InterruptedException {
        try {
            SequencedMap<String, Map<?, ?>> objects = new LinkedHashMap<>();
            Object rest = client.ask(request, query, item -> request.add(item, objects, kept));
            // The items that the client could not pass on as they arrived are still in the answer.
            request.objects(rest).values().forEach(item -> request.add(item, objects, kept));
            return new Page(objects, rest);
        } catch (IllegalArgumentException e) {
            throw new RestFailure(String.valueOf(e.getMessage()), e);
        }
    }
}
