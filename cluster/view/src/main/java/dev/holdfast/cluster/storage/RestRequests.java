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
 * The section {@code rest} of a {@link StorageProfile}, for a storage system that tells of its
 * volumes through a REST API and not in custom resources. It lists the requests to make, and where
 * each answer has its objects. The server's address and the credentials differ between clusters, so
 * they are in the administrator's configuration and not here.
 *
 * @param requests the requests of one poll, which are made in this order
 * @param events paths of server-sent event streams. After an event, one volume or everything is
 *     requested again
 * @param services the Services under which the server is usually installed. Commands suggest them,
 *     and never call them by themselves
 */
public record RestRequests(
        @Schema.Required List<Request> requests,
        List<String> events,
        List<Service> services,
        Optional<OneVolume> oneVolume) {
    /**
     * How to ask for single volumes between two polls. A volume's name is the part before the first
     * slash, both in its key and in the id of each of its objects.
     *
     * @param request the name of the request whose kind of objects the answer has
     * @param parameter the query parameter of that request that names a volume, and may be repeated
     * @param path instead of {@code parameter}, the path to which a volume's name is appended to
     *     get its one object
     * @param event where the data of an event has the volume's name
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

        /** Returns the volume's name in a key or an id. */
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
     * The only field of the placeholder that is stored when a request with {@link
     * Request#onlyCommands} has failed. A request that the server lacks or refuses gets no
     * placeholder.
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
     * @param body the JSON body of a POST; without it a GET is made
     * @param items where the answer has the list of objects; without it the answer is the list
     * @param id what tells one object from the others
     * @param oneByOne what to ask where the server refuses the whole answer as too large
     * @param optional whether a dump may lack the answer, and a server the path
     * @param onlyCommands whether the running service leaves it out. Its failure does not fail the
     *     round, and a dump may lack the answer
     * @param keep for objects that copies are joined with, the fields that the copies read, so that
     *     the rest need not stay in memory; empty for all fields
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
            // A TracedTree copies only the fields that were marked with keep.
            TracedTree traced = new TracedTree(object);
            keep.forEach(field -> traced.at(field).forEach(TracedTree::keep));
            return traced.copy();
        }

        /** Builds the answer that a server would give with all these objects in one page. */
        public Object answer(Collection<Map<?, ?>> objects) {
            // Wraps the list in each step of the path items, from the inside out. A step First
            // selects the list item whose field has a value, so it becomes a list of one such item.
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
         * Adds one item of an answer to {@code objects}, under its id.
         *
         * @param kept returns what to keep of the item
         * @throws IllegalArgumentException when the item has no id, or that of another item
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
     * The fallback for an answer that is too large: one GET for the ids of all objects, and then
     * one for each object.
     *
     * @param ids where the first answer has the list of ids
     * @param each the path to which an object's id is appended
     */
    public record OneByOne(String path, ValuePath ids, String each) {
        public OneByOne {
            checkPath(path);
            checkPath(each);
        }
    }
}
