package dev.holdfast.cluster.live;

import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.policy.document.Problem;
import dev.holdfast.view.ViewState;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What may be believed of a {@link LiveView} now. It exists before the watch starts, so the
 * listener of the watch can be given it. Safe for use by many threads.
 */
public final class LiveViewState {
    private static final String NOT_STARTED = "the watch of the cluster has not started";

    private final LiveOptions options;
    private volatile Optional<LiveView> started = Optional.empty();

    /** Watches nothing yet. */
    public LiveViewState(LiveOptions options) {
        this.options = options;
    }

    /** Starts the watch, once. The caller closes it, and the client stays the caller's. */
    public LiveView start(KubernetesClient client, FactMaker facts, ViewListener listener) {
        LiveView live = LiveView.start(client, options, facts, listener);
        started = Optional.of(live);
        return live;
    }

    /** The view if it is complete and not too old; else why it is not. */
    public ViewState state() {
        return started.map(LiveViewState::state)
                .orElseGet(() -> new ViewState.Incomplete(NOT_STARTED));
    }

    private static ViewState state(LiveView live) {
        Optional<String> missing = live.notReady();
        if (missing.isPresent()) {
            return new ViewState.Incomplete(missing.get());
        }
        Optional<String> tooOld = live.tooOld();
        return tooOld.isPresent()
                ? new ViewState.Stale(
                        tooOld.get(),
                        live.knowsPolicies() ? Optional.of(live.view()) : Optional.empty())
                : new ViewState.Ready(live.view());
    }

    /** Whether the view is complete, and fresh enough to write something to the cluster. */
    public boolean isFresh() {
        return started.filter(live -> live.notReady().isEmpty())
                .filter(live -> live.silence().compareTo(options.staleAfter()) < 0)
                .isPresent();
    }

    /** How the cluster is watched. */
    public LiveOptions options() {
        return options;
    }

    /** As {@link LiveView#objects}, once the watch has started. */
    public OperatorObjects objects() {
        return started.orElseThrow(() -> new IllegalStateException(NOT_STARTED)).objects();
    }

    /** As {@link LiveView#sources}. */
    public List<SourceState> sources() {
        return started.map(LiveView::sources).orElse(List.of());
    }

    /** As {@link LiveView#refused}. */
    public Map<ObjectId, List<Problem>> refused() {
        return started.map(LiveView::refused).orElse(Map.of());
    }

    /** As {@link LiveView#restores}. */
    public long restores() {
        return started.map(LiveView::restores).orElse(0L);
    }
}
