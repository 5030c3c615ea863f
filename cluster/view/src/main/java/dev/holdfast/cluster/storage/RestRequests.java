package dev.holdfast.cluster.storage;

import dev.holdfast.cluster.document.TracedTree;
import dev.holdfast.policy.Schema;
import dev.holdfast.policy.document.ValuePath;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * What is asked of a storage system's REST server. Where the server is, and who may ask it, is the
 * administrator's configuration and not the profile's.
 *
 * @param requests all of which are made, in this order, each time
 * @param events paths of server-sent event streams, on whose events a volume or everything is asked
 *     again
 * @param services the usual ones, which commands suggest and never call by themselves
 */
public record RestRequests(
        @Schema.Required List<Request> requests,
        List<String> events,
        List<Service> services,
        Optional<OneVolume> oneVolume) {
    /**
     * How to ask for single volumes. The name of a volume is its key, and the id of each of its
     * objects, up to the first slash.
     *
     * @param request the one whose objects the answer has
     * @param parameter of that request's query, which may be repeated
     * @param path in place of it, that of a volume's one object, up to its name
     * @param event where the data of an event has the name
     */
    public record OneVolume(
            String request,
            Optional<String> parameter,
            Optional<String> path,
            Optional<ValuePath> event) {
        public OneVolume {
            if (parameter.isPresent() == path.isPresent()) {
                throw new IllegalArgumentException("rest.oneVolume needs either parameter or path");
            }
            path.ifPresent(RestRequests::checkPath);
        }

        /** The name in a key or an id. */
        public static String nameIn(String key) {
            int slash = key.indexOf('/');
            return slash < 0 ? key : key.substring(0, slash);
        }
    }

    /**
     * A Service of the server, in one of the profile's namespaces. With {@code tls} it wants a
     * client certificate.
     */
    public record Service(String name, int port, Optional<Boolean> tls) {}

    /**
     * The one field of what stands for the answer to a request with {@link Request#onlyCommands}
     * that has failed. A request that the server lacks or refuses has no answer at all.
     */
    public static final String FAILED = "holdfast.dev/failed";

    public RestRequests {
        requests = List.copyOf(requests);
        events = List.copyOf(events);
        services = List.copyOf(services);
        events.forEach(RestRequests::checkPath);
        if (requests.stream().map(Request::name).distinct().count() < requests.size()) {
            throw new IllegalArgumentException("rest.requests: each needs a name of its own");
        }
    }

    private static void checkPath(String path) {
        if (!path.startsWith("/")) {
            throw new IllegalArgumentException("the path " + path + " must begin with /");
        }
    }

    /**
     * One request, which may take several pages.
     *
     * @param path below the server's address
     * @param body of a POST, JSON; without it a GET is made
     * @param items where the answer has the list of objects; without it the answer is the list
     * @param id what tells one object from the others
     * @param oneByOne what to ask where the server refuses the whole answer as too large
     * @param optional whether a dump may lack the answer, and a server the path
     * @param onlyCommands whether the running service leaves it out. Its failure does not fail the
     *     round, and a dump may lack the answer
     * @param keep all that copies read of the objects that they are joined with; empty for
     *     everything
     */
    public record Request(
            String name,
            String path,
            Optional<String> body,
            Optional<ValuePath> items,
            ProfileTemplate id,
            Optional<Paging> paging,
            Optional<OneByOne> oneByOne,
            @Schema.Default("false") boolean optional,
            @Schema.Default("false") boolean onlyCommands,
            List<ValuePath> keep) {
        public Request {
            checkPath(path);
            keep = List.copyOf(keep);
        }

        /** Returns what must stay in memory of an object until the next round. */
        public Map<?, ?> trimmed(Map<?, ?> object) {
            if (keep.isEmpty()) {
                return object;
            }
            TracedTree traced = new TracedTree(object);
            keep.forEach(field -> traced.at(field).forEach(TracedTree::keep));
            return traced.copy();
        }

        /** The answer that has all these objects in one page. */
        public Object answer(Collection<Map<?, ?>> objects) {
            Object answer = List.copyOf(objects);
            for (ValuePath.Step step : items.map(ValuePath::steps).orElse(List.of()).reversed()) {
                if (step instanceof ValuePath.Step.Name(String field)) {
                    answer = Map.of(field, answer);
                } else if (step instanceof ValuePath.Step.First(String field, String value)
                        && answer instanceof Map<?, ?> inner) {
                    Map<Object, Object> item = new HashMap<>(inner);
                    item.putIfAbsent(field, value);
                    answer = List.of(item);
                }
            }
            return answer;
        }

        /**
         * The objects of an answer, or of one page of it, by their ids.
         *
         * @throws IllegalArgumentException when it is no such answer
         */
        public SequencedMap<String, Map<?, ?>> objects(Object answer) {
            @Nullable Object listed = items.isPresent() ? items.get().read(answer) : answer;
            if (!(listed instanceof List<?> list)) {
                throw new IllegalArgumentException(path + " answered no list of objects");
            }
            SequencedMap<String, Map<?, ?>> objects = new LinkedHashMap<>();
            list.forEach(item -> add(item, objects, (_, object) -> object));
            return objects;
        }

        /**
         * Adds one item of an answer by its id.
         *
         * @param kept what stays of it
         * @throws IllegalArgumentException when it has no id, or that of another
         */
        public void add(
                @Nullable Object item,
                Map<String, Map<?, ?>> objects,
                BiFunction<String, Map<?, ?>, Map<?, ?>> kept) {
            String its = item instanceof Map<?, ?> object ? id.text(object) : "";
            if (!(item instanceof Map<?, ?> object) || its.isEmpty()) {
                throw new IllegalArgumentException(
                        path + " answered an object that does not say which one it is");
            }
            if (objects.put(its, kept.apply(its, object)) != null) {
                throw new IllegalArgumentException(path + " answered " + its + " twice");
            }
        }
    }

    /**
     * How an answer is cut into pages.
     *
     * @param size objects in one page
     * @param limit the query parameter for the size
     * @param start the query parameter for where a page begins
     * @param next where a page has the value of {@code start} for the next one, absent or empty on
     *     the last; without it {@code start} is the number of an object, and each page begins with
     *     the last object of the one before
     */
    public record Paging(int size, String limit, String start, Optional<ValuePath> next) {
        public Paging {
            if (size < 2) {
                throw new IllegalArgumentException("paging.size must be at least 2");
            }
        }
    }

    /**
     * A GET for the ids of all objects, and one for each object.
     *
     * @param ids where the first answer has the list of ids
     * @param each the path of one object, up to its id
     */
    public record OneByOne(String path, ValuePath ids, String each) {
        public OneByOne {
            checkPath(path);
            checkPath(each);
        }
    }
}
