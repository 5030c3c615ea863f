package dev.holdfast.cluster;

import dev.holdfast.cluster.document.TracedTree;
import dev.holdfast.cluster.object.ObservedObject;
import dev.holdfast.cluster.object.PodReader;
import dev.holdfast.cluster.storage.StorageProfile;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.policy.document.ValuePath;
import dev.holdfast.view.AutoscalerHint;
import dev.holdfast.view.storage.CloudDisks;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * {@code holdfast dump} writes a file that people pass on, so it must not leak credentials. This
 * class reduces each object to the fields that Holdfast's readers have used.
 *
 * <p>The readers take some fields whole, such as a container's environment, because they cannot
 * know yet which parts are needed. Such a field may hold a credential, so the copy has nothing of
 * it.
 */
final class ReadFields {
    private static final List<String> SETTINGS = List.of("env", "envFrom", "command", "args");
    private static final Pattern CODE = Pattern.compile(" HF1[0-9]*");

    /**
     * The clauses that kube-scheduler's own plug-ins write into a pod's condition. They quote
     * nothing but the key of a taint, which the dump has anyway.
     */
    private static final Pattern USUAL =
            Pattern.compile(
                    "(0/\\d+ nodes are available|preemption|no candidate node for preemption|pod has unbound immediate PersistentVolumeClaims|\\d+ (Insufficient (cpu|memory|ephemeral-storage)|node\\(s\\) had untolerated taint \\{[-./\\w]{1,317}: }|(node\\(s\\)|Preemption|No preemption|Too many) (Pod|PersistentVolume|[-a-z'/() ]){1,100}))[:,.]?");

    private final List<StorageProfile> profiles;

    /**
     * One instance of each equal value. This saves memory, since the pods of a workload are alike.
     */
    private final Map<Object, Object> shared = new HashMap<>();

    ReadFields(List<StorageProfile> profiles) {
        this.profiles = profiles;
    }

    /**
     * Returns the fields of an object that the readers used; empty if it gave no fact. It marks a
     * few more fields to keep, copies the marked fields, and then removes those that were read but
     * that no answer needs.
     *
     * @param listed whether a command, such as the dry run, has read something of the object. It is
     *     then kept even if it tells nothing about storage
     */
    Map<String, Object> of(TracedTree object, ObservedObject fact, boolean listed) {
        switch (fact) {
            case ObservedObject.OfStorage(var facts) when facts.isEmpty() && !listed -> {
                return Map.of();
            }
            case ObservedObject.OfReport _ ->
                    object.at(ValuePath.of("spec")).forEach(TracedTree::keep);
            case ObservedObject.OfPod _ -> keepNames(object, "spec");
            case ObservedObject.OfStatefulSet _ -> keepNames(object, "spec.template.spec");
            default -> {}
        }
        Map<String, Object> copy = object.copy();
        switch (fact) {
            // A node's annotations are read only for the evicted pods for which a drain reserves
            // its zone and rack. This node has no such reservation.
            case ObservedObject.OfNode(var node, _) when node.drained().members().isEmpty() ->
                    at(copy, "metadata").remove("annotations");
            case ObservedObject.OfPod _ -> pod(copy);
            case ObservedObject.OfStatefulSet _ -> pod(at(at(copy, "spec"), "template"));
            // A plan names a parameter that is not modelled, and notices if one is added or
            // removed.
            case ObservedObject.OfStorageClass(var storageClass) ->
                    at(copy, "parameters")
                            .replaceAll((key, value) ->
                                    storageClass.layout().read().contains(key)
                                                    || CloudDisks.reads(
                                                            storageClass.provisioner(), key)
                                            ? value
                                            : leftOut(value));
            case ObservedObject.OfPolicy _ ->
                    items(at(copy, "spec"), "roles")
                            .forEach(role -> overrides(at(role, "overrides")));
            case ObservedObject.OfVolume(var volume)
                    when profiles.stream().noneMatch(profile -> profile.speaksFor(volume)) -> {
                // The handle only serves to find a volume among its storage system's objects, and
                // no profile describes this volume's driver.
                at(at(copy, "spec"), "csi").remove("volumeHandle");
                at(at(copy, "spec"), volume.driver()).remove("volumeID");
            }
            default -> {}
        }
        copy.replaceAll((_, value) -> share(value));
        return copy;
    }

    /** Keeps the names of containers, by which people tell them apart. */
    private static void keepNames(TracedTree object, String spec) {
        object.at(ValuePath.of(spec + ".containers[name].name")).forEach(TracedTree::keep);
    }

    /** Removes free text from a pod or a template: settings, foreign annotations and messages. */
    private static void pod(Map<String, Object> pod) {
        at(at(pod, "metadata"), "annotations").keySet().removeIf(key -> !isOurs(key));
        // Only whether there is a reason counts, and a person may write anything there.
        at(at(pod, "metadata"), "annotations")
                .computeIfPresent(
                        WellKnown.MAY_GO_BECAUSE,
                        (_, reason) -> reason.toString().isBlank() ? "" : "...");
        items(at(pod, "spec"), "containers").forEach(each -> SETTINGS.forEach(each::remove));
        items(at(pod, "status"), "conditions")
                .forEach(each ->
                        each.computeIfPresent(
                                "message",
                                (_, text) ->
                                        PodReader.schedulersSummary(text.toString()).isEmpty()
                                                ? codes(text)
                                                : usualClauses(text.toString())));
    }

    /** Removes free text from a role's overrides, which only the webhook for new pods uses. */
    private static void overrides(Map<String, Object> overrides) {
        at(overrides, "annotations").replaceAll((_, value) -> leftOut(value));
        for (Map<String, Object> container : items(overrides, "containers")) {
            container.computeIfPresent("args", (_, _) -> List.of(WellKnown.LEFT_OUT));
            items(container, "env")
                    .forEach(each -> each.computeIfPresent("value", (_, value) -> leftOut(value)));
        }
    }

    /** An empty value stays, because it often counts as absent. */
    private static Object leftOut(Object value) {
        return value.equals("") ? value : WellKnown.LEFT_OUT;
    }

    private static boolean isOurs(String annotation) {
        return annotation.startsWith(WellKnown.DOMAIN)
                || annotation.equals(WellKnown.DATA)
                || annotation.equals(WellKnown.STORED)
                || annotation.equals(WellKnown.MOVE_BACK)
                || annotation.equals(WellKnown.MAY_PAUSE)
                || annotation.equals(WellKnown.MOVE_TO_COPIES)
                || AutoscalerHint.isKey(annotation)
                || annotation.equals(WellKnown.MAY_GO_UNTIL)
                || annotation.equals(WellKnown.MAY_GO_BECAUSE)
                || annotation.equals(WellKnown.LEAVING)
                || annotation.equals(WellKnown.LOCALITY_FROM)
                || annotation.equals(PodReader.MIRROR);
    }

    /**
     * Keeps only Holdfast's reason codes of a message, since kube-scheduler may quote any plug-in.
     */
    private static String codes(Object message) {
        return CODE.matcher(message.toString())
                .results()
                .map(MatchResult::group)
                .collect(Collectors.joining());
    }

    /**
     * Keeps the {@link #USUAL} clauses of a message, and replaces the others with dots and their
     * codes.
     */
    private static String usualClauses(String message) {
        return Stream.of(message.split("(?<=[:,.]) (?!})", -1))
                .map(clause ->
                        USUAL.matcher(clause).matches() ? clause : "..." + codes(" " + clause))
                .collect(Collectors.joining(" "));
    }

    private static Map<String, Object> at(Map<String, Object> object, String name) {
        return fields(object.get(name));
    }

    private static List<Map<String, Object>> items(Map<String, Object> object, String name) {
        return object.get(name) instanceof List<?> list
                ? list.stream().map(ReadFields::fields).toList()
                : List.of();
    }

    @SuppressWarnings("unchecked") // TracedTree makes no other maps.
    private static Map<String, Object> fields(@Nullable Object value) {
        return value instanceof Map ? (Map<String, Object>) value : new TreeMap<>();
    }

    private Object share(Object value) {
        Object own = value;
        if (value instanceof Map) {
            fields(value).replaceAll((_, inner) -> share(inner));
            own = Collections.unmodifiableMap(fields(value));
        } else if (value instanceof List<?> list) {
            List<@Nullable Object> items = new ArrayList<>(list.size());
            list.forEach(item -> items.add(item == null ? null : share(item)));
            own = items;
        }
        @Nullable Object earlier = shared.putIfAbsent(own, own);
        return earlier == null ? own : earlier;
    }
}
