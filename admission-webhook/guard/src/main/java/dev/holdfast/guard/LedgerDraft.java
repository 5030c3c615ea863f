package dev.holdfast.guard;

import dev.holdfast.view.PodState;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A mutable copy of a {@link Ledger}, which a batch of calls changes before it is written. It keeps
 * count of its size in JSON, because etcd limits the size of an object.
 */
final class LedgerDraft {
    /** No new member is placed once a ledger has this many. */
    static final int MOST_MEMBERS = 5_000;

    /**
     * No new member is placed once a ledger is this large. etcd takes 1.5 MiB, and the rest is kept
     * for evictions.
     */
    static final int MOST_BYTES = 1_250_000;

    /** What the names of the fields, the times and the punctuation of an entry take in JSON. */
    private static final int MEMBER_FRAME = 66;

    private static final int CLAIM_FRAME = 76;

    private final Ledger stored;
    private final Map<String, Ledger.Entry> members = new HashMap<>();
    private final Map<String, Ledger.ClaimEntry> claims = new HashMap<>();

    /**
     * The bytes that are set aside for each pod that has a claim entry, and no member entry yet.
     */
    private final Map<String, Integer> reserved = new HashMap<>();

    private int bytes;
    private boolean changed;

    LedgerDraft(Ledger stored) {
        this.stored = stored;
        stored.members().forEach(this::put);
        stored.claims().forEach(this::put);
        changed = false;
    }

    /** Returns the ledger as it was read. */
    Ledger stored() {
        return stored;
    }

    Map<String, Ledger.Entry> members() {
        return Collections.unmodifiableMap(members);
    }

    Map<String, Ledger.ClaimEntry> claims() {
        return Collections.unmodifiableMap(claims);
    }

    boolean isChanged() {
        return changed;
    }

    /** Whether nothing new may be placed. Evictions are written all the same. */
    boolean isFull() {
        return members.size() + reserved.size() >= MOST_MEMBERS || bytes >= MOST_BYTES;
    }

    /**
     * Whether a pod's entry is counted already. A member whose volume was allowed can be bound even
     * if the ledger is full.
     */
    boolean alreadyCounts(String pod) {
        return stored.members().containsKey(pod) || reserved.containsKey(pod);
    }

    void put(String member, Ledger.Entry entry) {
        bytes += length(member, entry) - length(member, members.put(member, entry));
        bytes -= Objects.requireNonNullElse(reserved.remove(member), 0);
        changed = true;
    }

    void put(String claim, Ledger.ClaimEntry entry) {
        bytes += length(claim, entry) - length(claim, claims.put(claim, entry));
        if (!members.containsKey(entry.pod()) && !reserved.containsKey(entry.pod())) {
            int room = length(entry.pod(), new Ledger.Entry(entry.uid(), entry.node(), 0, 0));
            reserved.put(entry.pod(), room);
            bytes += room;
        }
        changed = true;
    }

    /**
     * Records an eviction. The node that was allowed stays, because that binding may still be
     * stored.
     */
    void evict(String name, PodState pod, long second) {
        Ledger.@Nullable Entry before = members.get(name);
        put(
                name,
                before != null && before.uid().equals(pod.uid())
                        ? new Ledger.Entry(before.uid(), before.node(), before.letAt(), second)
                        : new Ledger.Entry(pod.uid(), pod.node().orElse(""), 0, second));
    }

    void forgetMember(String member) {
        bytes -= length(member, members.remove(member));
        changed = true;
    }

    void forgetClaim(String claim) {
        bytes -= length(claim, claims.remove(claim));
        changed = true;
    }

    /** What is to be written, with the version that was read. */
    Ledger ledger() {
        return new Ledger(stored.namespace(), stored.policy(), stored.version(), members, claims);
    }

    private static int length(String name, Ledger.@Nullable Entry entry) {
        return entry == null
                ? 0
                : MEMBER_FRAME + name.length() + entry.uid().length() + entry.node().length();
    }

    private static int length(String name, Ledger.@Nullable ClaimEntry entry) {
        return entry == null
                ? 0
                : CLAIM_FRAME
                        + name.length()
                        + entry.uid().length()
                        + entry.pod().length()
                        + entry.node().length()
                        + entry.volume().length()
                        + entry.version().length();
    }
}
