package dev.holdfast.reporters.databases.mongodb;

import dev.holdfast.reporters.ask.Unanswered;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * The members of a replica set, and what each may do.
 *
 * @param complete false if it was put together without a login, and may lack hidden members
 * @param modes the write concerns that name tags, by their names
 */
record SetConfig(List<Seat> seats, boolean complete, JsonNode modes) {
    /**
     * One member.
     *
     * @param reached false if the member that was asked gets no heartbeat from it
     */
    record Seat(
            String host,
            boolean votes,
            boolean electable,
            boolean arbiter,
            boolean delayed,
            boolean reached,
            JsonNode tags) {}

    /** From the replies to {@code replSetGetConfig} and {@code replSetGetStatus}. */
    static SetConfig of(JsonNode config, JsonNode status) {
        JsonNode members = config.requiredAt("/config/members");
        long listed = members.valueStream().filter(it -> it.required("votes").asInt() > 0).count();
        // A new member has no vote until its initial sync ends. Only this count tells.
        boolean someAreNew = status.path("votingMembersCount").asLong(listed) < listed;
        List<Seat> seats = new ArrayList<>();
        for (JsonNode member : members) {
            String host = member.required("host").asString();
            JsonNode state = state(status, host);
            boolean isNew = someAreNew && state.path("stateStr").asString("").startsWith("STARTUP");
            seats.add(
                    new Seat(
                            host,
                            member.required("votes").asInt() > 0 && !isNew,
                            member.required("priority").asDouble() > 0,
                            member.required("arbiterOnly").asBoolean(),
                            member.path("secondaryDelaySecs").asLong(0) > 0
                                    || member.path("slaveDelay").asLong(0) > 0,
                            reaches(status, host),
                            member.path("tags")));
        }
        return new SetConfig(seats, true, config.at("/config/settings/getLastErrorModes"));
    }

    /**
     * Whether the member that gave a reply to {@code replSetGetStatus} gets heartbeats from a host.
     */
    static boolean reaches(JsonNode status, String host) {
        return state(status, host).path("health").asDouble(0) > 0;
    }

    private static JsonNode state(JsonNode status, String host) {
        return status.path("members")
                .valueStream()
                .filter(it -> it.path("name").asString("").equals(host))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    /**
     * From {@code hello} alone. Members with a priority and arbiters surely have one vote.
     *
     * @throws Unanswered if there is any other member
     */
    static SetConfig of(Hello asked, Collection<Hello> all) throws Unanswered {
        JsonNode none = MissingNode.getInstance();
        List<Seat> seats = new ArrayList<>();
        asked.names("hosts")
                .forEach(it -> seats.add(new Seat(it, true, true, false, false, true, none)));
        asked.names("arbiters")
                .forEach(it -> seats.add(new Seat(it, true, false, true, false, true, none)));
        Set<String> listed = seats.stream().map(Seat::host).collect(Collectors.toSet());
        if (!asked.names("passives").isEmpty()
                || !all.stream().map(Hello::me).allMatch(listed::contains)) {
            throw new Unanswered(
                    Unanswered.Kind.LOGIN,
                    "MongoDB tells the votes of members with priority 0 only after a login."
                            + " Give the reporter a user with the role clusterMonitor");
        }
        return new SetConfig(seats, false, none);
    }

    int majority() {
        return (int) seats.stream().filter(Seat::votes).count() / 2 + 1;
    }

    /** The members that {@code w: majority} waits for. An arbiter acknowledges nothing. */
    int writeMajority() {
        return Math.clamp(
                seats.stream().filter(it -> it.votes && !it.arbiter).count(), 1, majority());
    }
}
