package dev.holdfast.controller.certificate;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Map;
import java.util.Optional;

/** One object with the API server's semantics of resourceVersion. */
final class MemoryStore implements AuthorityStore {
    private Content content = new Content(Optional.empty(), Map.of());
    private int version;
    private int writes;

    /** When true, calls fail. */
    volatile boolean away;

    /** When true, the next write is done, and its answer is lost. */
    volatile boolean losesNextAnswer;

    @Override
    public synchronized Content read() {
        if (away) {
            throw new KubernetesClientException("connection refused");
        }
        return content;
    }

    @Override
    public synchronized boolean write(Optional<String> read, Map<String, String> data) {
        if (away) {
            throw new KubernetesClientException("connection refused");
        }
        if (!content.version().equals(read)) {
            return false;
        }
        put(data);
        writes++;
        if (losesNextAnswer) {
            losesNextAnswer = false;
            throw new KubernetesClientException("connection reset");
        }
        return true;
    }

    /** Somebody else writes, without looking. */
    synchronized void put(Map<String, String> data) {
        version++;
        content = new Content(Optional.of(String.valueOf(version)), Map.copyOf(data));
    }

    synchronized void delete() {
        content = new Content(Optional.empty(), Map.of());
    }

    synchronized int writes() {
        return writes;
    }
}
