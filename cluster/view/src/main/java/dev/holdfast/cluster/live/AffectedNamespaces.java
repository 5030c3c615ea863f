package dev.holdfast.cluster.live;

import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Whom the changes since the last view concern. Those of pods and owners are told apart:
 * kube-scheduler tries pods again at these by itself, and whoever looked at every waiting pod of a
 * namespace with every binding there would do nothing else. So are reports, which are renewed all
 * the time and concern few.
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
            // Which claims it makes volumes for is not kept, and it hardly ever changes.
            case Change.StorageClassPut _, Change.StorageClassGone _, Change.DriverPut _ ->
                    nodes = true;
            case Change.ClaimPut(var claim) -> namespaces.add(claim.namespace());
            case Change.ClaimGone(String namespace, _) -> namespaces.add(namespace);
            case Change.PolicyPut(var policy) -> namespaces.add(policy.namespace());
            case Change.PolicyGone(String namespace, _) -> namespaces.add(namespace);
            case Change.FactsPut(String namespace, _) -> namespaces.add(namespace);
            case Change.AliasesPut _, Change.SchedulerPut _, Change.ListedPut _ -> quiet = true;
            case Change.LocalityPut(String namespace, _) -> busy.add(namespace);
            case Change.ProtectionPut(String namespace, _) -> namespaces.add(namespace);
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

    /** Something has changed for the members of a namespace, though not in it. */
    void addBusy(String namespace) {
        busy.add(namespace);
    }

    /**
     * Tells the listener, if there was anything, and forgets it.
     *
     * @param needing gives the namespaces whose databases may need those of one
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
     * In place of all that there were, one change of everything: while a cluster is listed nobody
     * can use a view, and who compares views would keep the incomplete ones in memory.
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
