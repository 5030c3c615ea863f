package dev.holdfast.extender;

import dev.holdfast.extender.BadRequest.Kind;
import dev.holdfast.view.PodAnnotations;
import dev.holdfast.view.PodState;
import dev.holdfast.view.Schedulers;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/**
 * Reads a core/v1 Pod and keeps what rules read of it; all else is checked to be JSON and skipped.
 * One reader reads one pod.
 */
final class RequestPodReader {
    /** Limits the memory that the labels or annotations of one request can take. */
    private static final int MAX_ENTRIES = 10_000;

    private final WireObjectReader in;
    private final String path;
    private @Nullable String namespace;
    private @Nullable String name;
    private String uid = "";
    private Map<String, String> labels = Map.of();
    private final Map<String, String> annotations = new HashMap<>();
    private PodState.@Nullable Owner owner;
    private @Nullable String node;
    private @Nullable String nominatedNode;
    private String scheduler = Schedulers.DEFAULT;
    private boolean ready;
    private long readySince;
    private long created;
    private final ConstraintsReader constraints;
    private boolean terminating;
    private boolean finished;
    private final List<PodState.Mount> claims = new ArrayList<>();
    private final List<String> ephemeralVolumes = new ArrayList<>();

    /**
     * @param start the offset in the body that the parser was made with
     * @param path what the pod is called in messages
     */
    RequestPodReader(JsonParser parser, int start, String path) {
        this.in = new WireObjectReader(parser, start);
        this.constraints = new ConstraintsReader(in);
        this.path = path;
    }

    /**
     * Reads the pod whose first token the parser stands on.
     *
     * @throws BadRequest when it is no object, a field that is read has a wrong type, or name or
     *     namespace is missing
     */
    PodState read() throws BadRequest {
        in.object(path, this::readTop);
        String pod = in.required(name, path + ".metadata.name");
        return PodState.pending(in.required(namespace, path + ".metadata.namespace"), pod)
                .with(fields -> {
                    fields.uid = uid;
                    fields.labels = labels;
                    fields.annotations = PodAnnotations.bounded(annotations);
                    fields.owner = Optional.ofNullable(owner);
                    fields.node = Optional.ofNullable(node);
                    fields.reservedNode = Optional.ofNullable(nominatedNode);
                    fields.scheduler = scheduler;
                    fields.ready = ready;
                    fields.readySince = readySince;
                    fields.created = created;
                    fields.terminating = terminating;
                    fields.finished = finished;
                    fields.claims = claimsOf(pod);
                    fields.constraints = constraints.constraints();
                });
    }

    /** A generic ephemeral volume's claim is named after the pod and the volume. */
    private List<PodState.Mount> claimsOf(String podName) {
        for (String volume : ephemeralVolumes) {
            claims.add(new PodState.Mount(volume, podName + "-" + volume));
        }
        return claims;
    }

    private boolean readTop(String key) throws BadRequest {
        return switch (key) {
            case "metadata" -> in.object(path + ".metadata", this::readMetadata);
            case "spec" -> in.object(path + ".spec", this::readSpec);
            case "status" -> in.object(path + ".status", this::readStatus);
            default -> false;
        };
    }

    private boolean readMetadata(String key) throws BadRequest {
        String at = path + ".metadata." + key;
        switch (key) {
            case "namespace" -> namespace = in.text(at);
            case "name" -> name = in.text(at);
            case "uid" -> uid = in.textOr(at, "");
            case "labels" -> labels = in.strings(at, MAX_ENTRIES);
            case "annotations" -> in.object(at, name -> readAnnotation(name, at));
            case "creationTimestamp" -> created = secondsOf(in.textOr(at, ""), at);
            case "deletionTimestamp" -> terminating = in.text(at) != null;
            case "ownerReferences" -> in.each(at, this::readOwner);
            default -> {
                return false;
            }
        }
        return true;
    }

    private boolean readAnnotation(String key, String at) throws BadRequest {
        if (in.token() != JsonToken.VALUE_STRING
                || annotations.size() >= MAX_ENTRIES
                || !PodAnnotations.keepsKey(key)) {
            return false;
        }
        String value = in.textOr(at, "");
        if (PodAnnotations.keepsValue(value)) {
            annotations.put(key, value);
        }
        return true;
    }

    private void readOwner(String at) throws BadRequest {
        OwnerFields reference = new OwnerFields(at);
        in.object(at, reference);
        if (reference.controller) {
            owner = new PodState.Owner(reference.kind, reference.name);
        }
    }

    /** One of {@code ownerReferences}. */
    private final class OwnerFields implements WireObjectReader.Field {
        private final String at;
        private String kind = "";
        private String name = "";
        private boolean controller;

        OwnerFields(String at) {
            this.at = at;
        }

        @Override
        public boolean read(String key) throws BadRequest {
            switch (key) {
                case "kind" -> kind = in.textOr(at + ".kind", "");
                case "name" -> name = in.textOr(at + ".name", "");
                case "controller" -> controller = in.flag(at + ".controller");
                default -> {
                    return false;
                }
            }
            return true;
        }
    }

    private boolean readSpec(String key) throws BadRequest {
        String at = path + ".spec." + key;
        switch (key) {
            case "nodeName" -> node = emptyToNull(in.text(at));
            case "schedulerName" ->
                    scheduler =
                            Objects.requireNonNullElse(
                                    emptyToNull(in.text(at)), Schedulers.DEFAULT);
            case "volumes" -> in.each(at, this::readVolume);
            default -> {
                return constraints.read(key, at, MAX_ENTRIES);
            }
        }
        return true;
    }

    private void readVolume(String at) throws BadRequest {
        VolumeFields volume = new VolumeFields(at);
        in.object(at, volume);
        String volumeName = in.required(volume.name, at + ".name");
        if (volume.claim != null) {
            claims.add(new PodState.Mount(volumeName, volume.claim));
        } else if (volume.ephemeral) {
            ephemeralVolumes.add(volumeName);
        }
    }

    /** One of {@code volumes}. */
    private final class VolumeFields implements WireObjectReader.Field {
        private final String at;
        private @Nullable String name;
        private @Nullable String claim;
        private boolean ephemeral;

        VolumeFields(String at) {
            this.at = at;
        }

        @Override
        public boolean read(String key) throws BadRequest {
            switch (key) {
                case "name" -> name = in.text(at + ".name");
                case "persistentVolumeClaim" ->
                        in.field(at + "." + key, "claimName", name -> claim = in.text(name));
                case "ephemeral" -> {
                    ephemeral = in.token() == JsonToken.START_OBJECT;
                    return false;
                }
                default -> {
                    return false;
                }
            }
            return true;
        }
    }

    private boolean readStatus(String key) throws BadRequest {
        String at = path + ".status." + key;
        switch (key) {
            case "nominatedNodeName" -> nominatedNode = emptyToNull(in.text(at));
            case "phase" -> {
                String phase = in.textOr(at, "");
                finished = phase.equals("Succeeded") || phase.equals("Failed");
            }
            case "conditions" -> in.each(at, this::readCondition);
            default -> {
                return false;
            }
        }
        return true;
    }

    private void readCondition(String at) throws BadRequest {
        var field = in.texts(at, Set.of("type", "status", "lastTransitionTime"));
        if (field.apply("type").equals("Ready")) {
            ready = field.apply("status").equals("True");
            String since = ready ? field.apply("lastTransitionTime") : "";
            readySince = secondsOf(since, at + ".lastTransitionTime");
        }
    }

    private long secondsOf(String time, String at) throws BadRequest {
        if (time.isEmpty()) {
            return 0;
        }
        try {
            return Instant.parse(time).getEpochSecond();
        } catch (DateTimeParseException _) {
            throw in.problem(Kind.WRONG_TYPE, at, "a time expected");
        }
    }

    private static @Nullable String emptyToNull(@Nullable String text) {
        return text == null || text.isEmpty() ? null : text;
    }
}
