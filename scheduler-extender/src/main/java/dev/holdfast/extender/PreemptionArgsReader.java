package dev.holdfast.extender;

import dev.holdfast.extender.BadRequest.Kind;
import dev.holdfast.extender.PreemptionArgs.Candidate;
import dev.holdfast.view.PodState;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/**
 * Reads ExtenderPreemptionArgs, with victims as UIDs ({@code NodeNameToMetaVictims}) or as whole
 * pods ({@code NodeNameToVictims}, sent when nodeCacheCapable is false).
 */
final class PreemptionArgsReader {
    private final JsonParser parser;
    private final WireObjectReader in;
    private @Nullable PodState pod;
    private @Nullable List<Candidate> meta;
    private @Nullable List<Candidate> whole;

    private PreemptionArgsReader(JsonParser parser) {
        this.parser = parser;
        this.in = new WireObjectReader(parser, 0);
    }

    /**
     * The arguments in a body.
     *
     * @throws BadRequest when they are not what the protocol says
     */
    static PreemptionArgs read(byte[] body) throws BadRequest {
        try (JsonParser parser = ExtenderJson.parser(body, 0)) {
            return new PreemptionArgsReader(parser).read();
        } catch (JacksonException e) {
            throw ExtenderJson.problem(e, "ExtenderPreemptionArgs", 0);
        }
    }

    private PreemptionArgs read() throws BadRequest {
        parser.nextToken();
        in.object("ExtenderPreemptionArgs", this::readField);
        if (parser.nextToken() != null) {
            throw in.problem(Kind.TRAILING_DATA, "the body", "something follows the JSON value");
        }
        if (pod == null) {
            throw in.problem(Kind.MISSING_FIELD, "Pod", "missing");
        }
        @Nullable List<Candidate> candidates = meta == null ? whole : meta;
        return new PreemptionArgs(pod, candidates == null ? List.of() : candidates);
    }

    private boolean readField(String key) throws BadRequest {
        boolean present = in.token() != JsonToken.VALUE_NULL;
        switch (key) {
            case "Pod" -> pod = present ? new RequestPodReader(parser, 0, key).read() : null;
            case "NodeNameToMetaVictims" -> meta = present ? readNodes(key) : null;
            case "NodeNameToVictims" -> whole = present ? readNodes(key) : null;
            default -> {
                return false;
            }
        }
        return true;
    }

    private List<Candidate> readNodes(String path) throws BadRequest {
        List<Candidate> candidates = new ArrayList<>();
        in.object(
                path,
                node -> {
                    String at = path + "[" + node + "]";
                    candidates.add(readVictims(ExtenderJson.unicode(node, path, 0), at));
                    return true;
                });
        return candidates;
    }

    private Candidate readVictims(String node, String path) throws BadRequest {
        VictimsFields victims = new VictimsFields(path);
        in.object(path, victims);
        return new Candidate(node, victims.uids, victims.violations);
    }

    /** The victims on one node. */
    private final class VictimsFields implements WireObjectReader.Field {
        private final String at;
        private final List<String> uids = new ArrayList<>();
        private long violations;

        VictimsFields(String at) {
            this.at = at;
        }

        @Override
        public boolean read(String key) throws BadRequest {
            switch (key) {
                case "Pods" -> in.each(at + ".Pods", pod -> uids.add(readUid(pod)));
                case "NumPDBViolations" -> violations = in.integer(at + ".NumPDBViolations");
                default -> {
                    return false;
                }
            }
            return true;
        }
    }

    private String readUid(String path) throws BadRequest {
        PodUid victim = new PodUid(path);
        in.object(path, victim);
        return ExtenderJson.unicode(in.required(victim.uid, path + ".UID"), path, 0);
    }

    /** A MetaPod ({@code UID}) or a whole pod ({@code metadata.uid}). */
    private final class PodUid implements WireObjectReader.Field {
        private final String at;
        private @Nullable String uid;

        PodUid(String at) {
            this.at = at;
        }

        @Override
        public boolean read(String key) throws BadRequest {
            switch (key) {
                case "UID" -> uid = in.text(at + ".UID");
                case "metadata" -> in.field(at + ".metadata", "uid", path -> uid = in.text(path));
                default -> {
                    return false;
                }
            }
            return true;
        }
    }
}
