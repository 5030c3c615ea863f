package dev.holdfast.kube;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceList;
import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.dsl.internal.AbstractWatchManager;
import io.fabric8.kubernetes.client.impl.BaseClient;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.impl.DefaultSharedIndexInformer;
import io.fabric8.kubernetes.client.informers.impl.ListerWatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** fabric8's informer, which lists with a {@link ListRequest}. Its watch is fabric8's own. */
public final class ListInformer
        implements ListerWatcher<GenericKubernetesResource, GenericKubernetesResourceList> {
    private final KubernetesClient client;
    private final ListRequest list;
    private final Function<Map<String, Object>, GenericKubernetesResource> reduce;
    private final ListerWatcher<GenericKubernetesResource, ?> usual;

    @SuppressWarnings("unchecked") // Every operation of fabric8 is one.
    private ListInformer(
            KubernetesClient client,
            ListRequest list,
            Function<Map<String, Object>, GenericKubernetesResource> reduce) {
        this.client = client;
        this.list = list;
        this.reduce = reduce;
        var all = client.genericKubernetesResources(list.resource().context());
        var some =
                list.namespace().isEmpty()
                        ? all.inAnyNamespace()
                        : all.inNamespace(list.namespace());
        var labelled =
                list.selector().isPresent() ? some.withLabelSelector(list.selector().get()) : some;
        this.usual = (ListerWatcher<GenericKubernetesResource, ?>) labelled;
    }

    /**
     * One that is not started yet. It stops when the client is closed.
     *
     * @param reduce makes of each listed object what handlers get, with its name, namespace and
     *     version. That is held until its page is complete.
     */
    public static SharedIndexInformer<GenericKubernetesResource> of(
            KubernetesClient client,
            ListRequest list,
            Function<Map<String, Object>, GenericKubernetesResource> reduce,
            Executor handlers) {
        var informer =
                new DefaultSharedIndexInformer<>(
                        GenericKubernetesResource.class,
                        new ListInformer(client, list, reduce),
                        0,
                        handlers);
        BaseClient owner = (BaseClient) client;
        owner.addToCloseable(informer);
        var _ = informer.stopped().whenComplete((_, _) -> owner.removeFromCloseable(informer));
        return informer;
    }

    @Override
    public CompletableFuture<GenericKubernetesResourceList> submitList(ListOptions options) {
        return CompletableFuture.supplyAsync(
                () -> {
                    List<GenericKubernetesResource> items = new ArrayList<>();
                    GenericKubernetesResourceList page = new GenericKubernetesResourceList();
                    page.setMetadata(
                            list.page(
                                    client,
                                    Objects.requireNonNullElse(options.getContinue(), ""),
                                    tree -> items.add(reduce.apply(tree))));
                    page.setItems(items);
                    return page;
                },
                Thread::startVirtualThread);
    }

    @Override
    public CompletableFuture<AbstractWatchManager<GenericKubernetesResource>> submitWatch(
            ListOptions options, Watcher<GenericKubernetesResource> watcher) {
        list.fields().ifPresent(options::setFieldSelector);
        return usual.submitWatch(options, watcher);
    }

    @Override
    public Long getLimit() {
        return list.limit();
    }

    @Override
    public int getWatchReconnectInterval() {
        return usual.getWatchReconnectInterval();
    }

    @Override
    public String getApiEndpointPath() {
        return usual.getApiEndpointPath();
    }

    @Override
    public Config getConfig() {
        return usual.getConfig();
    }
}
