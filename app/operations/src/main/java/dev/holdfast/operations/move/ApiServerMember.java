package dev.holdfast.operations.move;

import dev.holdfast.dryrun.PodName;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.kube.ApiErrors;
import dev.holdfast.kube.ApiFailure;
import dev.holdfast.kube.Evictions;
import dev.holdfast.kube.PodRef;
import dev.holdfast.policy.Role;
import dev.holdfast.policy.WellKnown;
import io.fabric8.kubernetes.api.model.DeleteOptions;
import io.fabric8.kubernetes.api.model.DeleteOptionsBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.Preconditions;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.HttpURLConnection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * The {@link MemberApi} of a real cluster. Each write is conditional on a UID or a resourceVersion,
 * because a StatefulSet recreates pods and claims under the same names, and a move must never
 * delete the new ones.
 */
public final class ApiServerMember implements MemberApi {
    /** Names as Kubernetes allows them. Others would change the path of a request. */
    private static final Pattern NAME = Pattern.compile("[a-z0-9]([-.a-z0-9]{0,251}[a-z0-9])?");

    private static final Pattern OF_STATEFULSET = Pattern.compile("(.+)-(0|[1-9][0-9]{0,8})");

    private static final int MOST_CONFLICTS = 10;

    private final KubernetesClient client;
    private final PodName name;
    private final Optional<Ordinal> ordinal;

    record Ordinal(String statefulSet, int number) {}

    /** Creates the API for one pod. The client is not closed by this class. */
    public ApiServerMember(KubernetesClient client, PodName name) throws CommandFailed {
        if (!NAME.matcher(name.namespace()).matches() || !NAME.matcher(name.name()).matches()) {
            throw new CommandFailed(ExitCode.USAGE, name + " is no name of a pod");
        }
        this.client = client;
        this.name = name;
        Matcher parts = OF_STATEFULSET.matcher(name.name());
        this.ordinal =
                parts.matches()
                        ? Optional.of(new Ordinal(parts.group(1), Integer.parseInt(parts.group(2))))
                        : Optional.empty();
    }

    @Override
    public PodName name() {
        return name;
    }

    @Override
    public Optional<Pod> pod() throws CommandFailed {
        return call(
                "read pod " + name,
                () ->
                        Optional.ofNullable(
                                        client.pods()
                                                .inNamespace(name.namespace())
                                                .withName(name.name())
                                                .get())
                                .map(ApiServerMember::seen));
    }

    private static Pod seen(io.fabric8.kubernetes.api.model.Pod pod) {
        List<PodCondition> conditions =
                pod.getStatus() == null ? List.of() : pod.getStatus().getConditions();
        return new Pod(
                pod.getMetadata().getUid(),
                Optional.ofNullable(pod.getSpec().getNodeName()),
                conditions.stream()
                        .anyMatch(it ->
                                "Ready".equals(it.getType()) && "True".equals(it.getStatus())),
                pod.getSpec().getSchedulingGates().stream()
                        .anyMatch(gate -> WellKnown.PARKED.equals(gate.getName())),
                pod.getMetadata().getDeletionTimestamp() != null,
                conditions.stream()
                        .filter(it -> "False".equals(it.getStatus()))
                        .map(PodCondition::getMessage)
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElse(""),
                ContainerCrash.in(pod.getStatus()));
    }

    @Override
    public Optional<Claim> claim(String claim) throws CommandFailed {
        if (!NAME.matcher(claim).matches()) {
            return Optional.empty();
        }
        return call(
                "read PVC " + claim,
                () ->
                        Optional.ofNullable(
                                        client.persistentVolumeClaims()
                                                .inNamespace(name.namespace())
                                                .withName(claim)
                                                .get())
                                .map(read -> read.getMetadata())
                                .map(it ->
                                        new Claim(it.getUid(), it.getDeletionTimestamp() != null)));
    }

    private Resource<StatefulSet> statefulSet(Ordinal of) {
        return client.apps().statefulSets().inNamespace(name.namespace()).withName(of.statefulSet);
    }

    @Override
    public Optional<Notes> notes() throws CommandFailed {
        if (ordinal.isEmpty()) {
            return Optional.empty();
        }
        Ordinal of = ordinal.get();
        return call(
                "read StatefulSet " + of.statefulSet,
                () ->
                        Optional.ofNullable(statefulSet(of).get())
                                .map(set -> notes(set.getMetadata(), of)));
    }

    private static Notes notes(ObjectMeta set, Ordinal of) {
        return new Notes(
                parked(set).filter(members -> members.contains(of.number)).isPresent(),
                Optional.ofNullable(set.getAnnotations().get(WellKnown.MOVING + of.number))
                        .flatMap(MoveProgress::of));
    }

    private static Optional<Role.Members> parked(ObjectMeta set) {
        return Optional.ofNullable(set.getAnnotations().get(WellKnown.PARKED))
                .flatMap(Role.Members::of);
    }

    @Override
    public void write(Notes notes) throws CommandFailed {
        Ordinal of = ordinal.orElseThrow();
        for (int tries = 1; ; tries++) {
            try {
                ObjectMeta has = statefulSet(of).require().getMetadata();
                Map<String, Object> metadata =
                        Map.of(
                                "resourceVersion",
                                has.getResourceVersion(),
                                "annotations",
                                annotations(has, of, notes));
                statefulSet(of)
                        .patch(
                                PatchContext.of(PatchType.JSON_MERGE),
                                new JsonMapper().writeValueAsString(Map.of("metadata", metadata)));
                return;
            } catch (KubernetesClientException e) {
                if (e.getCode() != HttpURLConnection.HTTP_CONFLICT || tries == MOST_CONFLICTS) {
                    throw failed("annotate StatefulSet " + of.statefulSet, e);
                }
            }
        }
    }

    /** Returns the merge patch for a StatefulSet's annotations. A null value removes one. */
    static Map<String, @Nullable String> annotations(ObjectMeta has, Ordinal of, Notes notes)
            throws CommandFailed {
        Map<String, @Nullable String> annotations = new HashMap<>();
        annotations.put(
                WellKnown.MOVING + of.number,
                notes.progress().map(MoveProgress::text).orElse(null));
        if (notes.parked() == notes(has, of).parked()) {
            return annotations;
        }
        Optional<Role.Members> before = parked(has);
        Optional<Role.Members> after;
        if (!notes.parked()) {
            after = before.flatMap(members -> members.without(of.number));
        } else if (has.getAnnotations().getOrDefault(WellKnown.PARKED, "").isEmpty()) {
            after = Role.Members.of(Integer.toString(of.number));
        } else {
            after = before.flatMap(members -> members.with(of.number));
        }
        boolean unwritable =
                after.map(it -> Role.Members.of(it.ordinals()).isEmpty()).orElse(notes.parked());
        if (unwritable) {
            throw new CommandFailed(
                    ExitCode.DATA,
                    "the annotation %s of StatefulSet %s is no list of at most 64 ordinals and ranges; correct it"
                            .formatted(WellKnown.PARKED, of.statefulSet));
        }
        annotations.put(WellKnown.PARKED, after.map(Role.Members::ordinals).orElse(null));
        return annotations;
    }

    @Override
    public Optional<String> evict(PodRef pod) throws CommandFailed {
        return call("evict " + name, () -> Evictions.evict(client, pod).refusal());
    }

    @Override
    public void deleteGated(String uid) throws CommandFailed {
        try {
            client.raw(path("pods", name.name()), "DELETE", only(uid));
        } catch (KubernetesClientException e) {
            if (!isGone(e) && e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
                throw failed("delete pod " + name, e);
            }
        }
    }

    @Override
    public void deleteClaim(String claim, String uid) throws CommandFailed {
        try {
            client.raw(path("persistentvolumeclaims", claim), "DELETE", only(uid));
        } catch (KubernetesClientException e) {
            if (!isGone(e)) {
                throw failed("delete PVC " + claim, e);
            }
        }
    }

    private String path(String resource, String object) {
        return "/api/v1/namespaces/%s/%s/%s".formatted(name.namespace(), resource, object);
    }

    private static DeleteOptions only(String uid) {
        return new DeleteOptionsBuilder().withPreconditions(new Preconditions(null, uid)).build();
    }

    /** Returns whether the object is gone. A conflict means that its name has another UID now. */
    private static boolean isGone(KubernetesClientException e) {
        return ApiFailure.of(e).isOutdated();
    }

    static <T> T call(String what, Supplier<T> request) throws CommandFailed {
        try {
            return request.get();
        } catch (KubernetesClientException e) {
            throw failed(what, e);
        }
    }

    private static CommandFailed failed(String what, KubernetesClientException e) {
        // A missing permission comes with details of the object. The refusal of a webhook has none.
        boolean denied =
                e.getCode() == HttpURLConnection.HTTP_FORBIDDEN
                        && e.getStatus() != null
                        && e.getStatus().getDetails() == null;
        return new CommandFailed(
                denied ? ExitCode.NO : ExitCode.UNAVAILABLE,
                "could not " + what + ": " + ApiErrors.message(e));
    }
}
