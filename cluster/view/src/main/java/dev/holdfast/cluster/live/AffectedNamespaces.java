package dev.holdfast.cluster.live;

import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * With each new view (snapshot of the cluster), the {@link ViewListener} must know what to look at
 * again. This class collects which namespaces the changes since the last view concern.
 *
 * <p>Changes of pods and StatefulSets are told separately, as {@code busy}. kube-scheduler retries
 * pods after those by itself, and a listener that checked every waiting pod of a namespace after
 * every binding would do nothing else. DataReports are separate too, because they are renewed all
 * the time and concern few pods.
 */
final class AffectedNamespaces {
    private final Set<String> namespaces = new HashSet<>();
    private final Set<String> volumes = new HashSet<>();
    private final Set<String> busy = new HashSet<>();
    private final Set<String> reports = new HashSet<>();
    private boolean nodes;
    private boolean quiet;

    void add(Change change) {
        switch (change) {
            case Change.NodePut _, Change.NodeGone _, Change.StorageSystemPut _ -> nodes = true;
            // These count for all namespaces: which claims use them is not tracked, and they rarely
            // change.
            case Change.StorageClassPut _, Change.StorageClassGone _, Change.DriverPut _ ->
                    nodes = true;
            case Change.ClaimPut(var claim) -> namespaces.add(claim.namespace());
            case Change.ClaimGone(String namespace, _) -> namespaces.add(namespace);
            case Change.PolicyPut(var policy) -> namespaces.add(policy.namespace());
            case Change.PolicyGone(String namespace, _) -> namespaces.add(namespace);
            case Change.FactsPut(String namespace, _) -> namespaces.add(namespace);
            case Change.AliasesPut _,
                    Change.ManagersPut _,
                    Change.DiskSpacePut _,
                    Change.SchedulerPut _,
                    Change.ListedPut _ ->
                    quiet = true;
            case Change.LocalityPut(String namespace, _) -> busy.add(namespace);
            case Change.ProtectionPut(String namespace, _) -> namespaces.add(namespace);
            case Change.MovesOptOutPut(String namespace, _) -> namespaces.add(namespace);
            case Change.HalfRead(String namespace, _) when namespace.isEmpty() -> nodes = true;
            case Change.HalfRead(String namespace, _) -> namespaces.add(namespace);
            case Change.ReportPut(var state) -> reports.add(state.report().key());
            case Change.ReportGone(String namespace, String name) ->
                    reports.add(namespace + "/" + name);
            case Change.PolicyPending(var policy) -> busy.add(policy.namespace());
            case Change.PodPut(var pod) -> busy.add(pod.namespace());
            case Change.PodGone(String namespace, _) -> busy.add(namespace);
            case Change.StatefulSetPut(var owner) -> busy.add(owner.namespace());
            case Change.StatefulSetGone(String namespace, _) -> busy.add(namespace);
            case Change.VolumePut(var volume) -> volumes.add(volume.name());
            case Change.VolumeGone(String name) -> volumes.add(name);
        }
    }

    /** Something has changed that concerns no namespace. The listener still gets the new view. */
    void addQuiet() {
        quiet = true;
    }

    /** Marks a namespace whose databases are affected by a change outside its pods and claims. */
    void addBusy(String namespace) {
        busy.add(namespace);
    }

    /**
     * Tells the listener of the collected changes, if there are any, and forgets them.
     *
     * @param needing gives the namespaces whose databases may depend on a database in the given one
     */
    void tell(ClusterView view, ViewListener listener, Function<String, Set<String>> needing) {
        boolean any =
                nodes || quiet || !busy.isEmpty() || !namespaces.isEmpty() || !volumes.isEmpty();
        for (String volume : volumes) {
            @Nullable String claim = view.claimOf(volume);
            if (claim != null) {
                namespaces.add(claim.substring(0, claim.indexOf('/')));
            }
        }
        namespaces.forEach(namespace -> busy.addAll(needing.apply(namespace)));
        reports.forEach(
                report -> busy.addAll(needing.apply(report.substring(0, report.indexOf('/')))));
        if (any || !reports.isEmpty()) {
            listener.changed(
                    view, Set.copyOf(namespaces), Set.copyOf(busy), Set.copyOf(reports), nodes);
        }
        forget();
        nodes = false;
    }

    /**
     * Replaces the collected changes with one that concerns everything. Nobody can use a view while
     * the cluster is first listed, and a listener that compares views would keep the incomplete
     * ones in memory.
     */
    void becomeOne() {
        forget();
        nodes = true;
    }

    private void forget() {
        quiet = false;
        namespaces.clear();
        volumes.clear();
        busy.clear();
        reports.clear();
    }
}
