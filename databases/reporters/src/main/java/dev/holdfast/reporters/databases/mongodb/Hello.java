package dev.holdfast.reporters.databases.mongodb;

import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * What a member says about itself without a login.
 *
 * @param reply to {@code isMaster}, the name of {@code hello} that all versions know
 */
record Hello(JsonNode reply) {
    Hello {
        reply.required("ismaster");
    }

    boolean is(String field) {
        return reply.path(field).asBoolean(false);
    }

    boolean isPrimary() {
        return is("ismaster");
    }

    boolean isRouter() {
        return reply.path("msg").asString("").equals("isdbgrid");
    }

    /** Empty unless it is in the configuration of a replica set. */
    String set() {
        return reply.path("setName").asString("");
    }

    /** Its name in that configuration. */
    String me() {
        return reply.path("me").asString("");
    }

    List<String> names(String field) {
        return reply.path(field).valueStream().map(JsonNode::asString).toList();
    }

    /** Its last write: seconds in the upper 32 bits, a counter in the lower. */
    long position() {
        JsonNode time = reply.requiredAt("/lastWrite/opTime/ts/$timestamp");
        return (time.required("t").longValue() << 32) | time.required("i").longValue();
    }
}
