package dev.holdfast.controller.ledger;

import dev.holdfast.guard.Ledger;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * An informer for the PlacementLedgers, by which this instance learns what other instances have
 * written. It runs until the client is closed, and delivers nothing while the API server refuses
 * the watch.
 */
public final class LedgerWatch {
    private final KubernetesClient client;
    private final Ledgers ledgers;
    private final LongSupplier restores;
    private final Consumer<Ledger> written;
    private long restored;
    private SharedIndexInformer<PlacementLedger> informer;

    /**
     * Starts to watch.
     *
     * @param client tries again; the caller closes it
     * @param ledgers remembers them
     * @param restores how many times etcd was restored from a backup
     * @param written is told of each ledger that is new or changed
     */
    public LedgerWatch(
            KubernetesClient client,
            Ledgers ledgers,
            LongSupplier restores,
            Consumer<Ledger> written) {
        this.client = client;
        this.ledgers = ledgers;
        this.restores = restores;
        this.written = written;
        this.restored = restores.getAsLong();
        this.informer = informer();
    }

    private SharedIndexInformer<PlacementLedger> informer() {
        SharedIndexInformer<PlacementLedger> made =
                client.resources(PlacementLedger.class).inAnyNamespace().runnableInformer(0);
        made.exceptionHandler((_, _) -> true);
        made.addEventHandler(
                new ResourceEventHandler<>() {
                    @Override
                    public void onAdd(PlacementLedger now) {
                        observe(now.ledger());
                    }

                    @Override
                    public void onUpdate(PlacementLedger before, PlacementLedger now) {
                        observe(now.ledger());
                    }

                    @Override
                    public void onDelete(PlacementLedger last, boolean unknown) {
                        ledgers.gone(
                                last.getMetadata().getNamespace(), last.getMetadata().getName());
                    }
                });
        var _ = made.start();
        return made;
    }

    private void observe(Ledger ledger) {
        ledgers.observe(ledger);
        written.accept(ledger);
    }

    /**
     * Lists all ledgers again after etcd was restored: a watch would go on from a revision that is
     * still to come.
     */
    public synchronized void relistIfRestored() {
        long now = restores.getAsLong();
        if (now != restored) {
            restored = now;
            informer.stop();
            informer = informer();
        }
    }
}
