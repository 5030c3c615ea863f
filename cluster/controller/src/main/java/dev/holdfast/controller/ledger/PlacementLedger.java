package dev.holdfast.controller.ledger;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import dev.holdfast.guard.Ledger;
import dev.holdfast.policy.DataPlacementPolicy;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.annotation.JsonDeserialize;

/**
 * A {@link Ledger} as it is stored. Instances of the first release that has ledgers replace {@code
 * members} with the four fields that they know, and leave all else as it is. So other kinds of
 * entries stand beside it.
 */
@Group(DataPlacementPolicy.GROUP)
@Version(DataPlacementPolicy.VERSION)
@JsonDeserialize(using = ValueDeserializer.None.class)
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class PlacementLedger implements HasMetadata, Namespaced {
    private static final long serialVersionUID = 1L;

    private ObjectMeta metadata = new ObjectMeta();

    /** As {@link Ledger#members}. */
    @SuppressWarnings("serial") // Only Jackson serializes it.
    public Map<String, Member> members = Map.of();

    /** As {@link Ledger#claims}. */
    @SuppressWarnings("serial")
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public Map<String, Ledger.ClaimEntry> claims = Map.of();

    /** A {@link Ledger.Entry}, whose times the schema lets be absent. */
    public record Member(String uid, String node, @Nullable Long letAt, @Nullable Long evictedAt) {}

    /** The object of a ledger. */
    static PlacementLedger of(Ledger ledger) {
        PlacementLedger object = new PlacementLedger();
        object.metadata.setNamespace(ledger.namespace());
        object.metadata.setName(ledger.policy());
        object.members = new HashMap<>();
        ledger.members()
                .forEach((name, entry) ->
                        object.members.put(
                                name,
                                new Member(
                                        entry.uid(),
                                        entry.node(),
                                        entry.letAt(),
                                        entry.evictedAt())));
        object.claims = ledger.claims();
        return object;
    }

    Ledger ledger() {
        Map<String, Ledger.Entry> entries = new HashMap<>();
        members.forEach((name, member) ->
                entries.put(
                        name,
                        new Ledger.Entry(
                                member.uid,
                                member.node,
                                Objects.requireNonNullElse(member.letAt, 0L),
                                Objects.requireNonNullElse(member.evictedAt, 0L))));
        return new Ledger(
                metadata.getNamespace(),
                metadata.getName(),
                metadata.getResourceVersion(),
                entries,
                claims);
    }

    @Override
    public ObjectMeta getMetadata() {
        return metadata;
    }

    @Override
    public void setMetadata(ObjectMeta metadata) {
        this.metadata = metadata;
    }

    @Override
    public void setApiVersion(String version) {
        // The annotations say it.
    }
}
