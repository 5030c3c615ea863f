package dev.holdfast.operations.report;

import dev.holdfast.cluster.live.Kinds;
import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.kube.ApiErrors;
import dev.holdfast.kube.ListRequest;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.policy.document.ValuePath;
import dev.holdfast.report.DataReport;
import dev.holdfast.report.ReportDocument;
import dev.holdfast.report.ReportSpec;
import dev.holdfast.reporters.run.ReportStore;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.NonNamespaceOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads, writes and deletes the DataReports of {@code holdfast report} at the API server. It
 * touches only reports with its own label, never those of a user's own reporter, and each write is
 * conditional on the version whose label it has checked.
 *
 * @param namespace empty for all
 */
public record ClusterReports(KubernetesClient client, String namespace) implements ReportStore {
    private static final ValuePath WRITER =
            ValuePath.of("metadata.labels['" + WellKnown.WRITTEN_BY + "']");

    /**
     * Checks that the cluster has the resource, and lets it be listed.
     *
     * @throws KubernetesClientException when the API server refuses or fails
     */
    public void requireServed() throws CommandFailed {
        var all = client.genericKubernetesResources(Kinds.REPORT.context());
        try {
            (namespace.isEmpty() ? all.inAnyNamespace() : all.inNamespace(namespace))
                    .list(new ListOptionsBuilder().withLimit(1L).build());
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
                throw e;
            }
            throw new CommandFailed(
                    ExitCode.UNAVAILABLE,
                    "the cluster has no resource %s; install it with: holdfast crd --reports | kubectl apply -f -"
                            .formatted(Kinds.name(Kinds.REPORT)));
        }
    }

    @Override
    public List<DataReport> existing() throws IOException {
        List<DataReport> ours = new ArrayList<>();
        try {
            ListRequest.of(Kinds.REPORT, namespace)
                    .all(client, it -> ours(it).ifPresent(ours::add));
        } catch (KubernetesClientException e) {
            throw new IOException("reports cannot be listed: " + ApiErrors.of(e), e);
        }
        return ours;
    }

    private static Optional<DataReport> ours(Map<String, Object> object) {
        ObjectId id = ObjectId.of(object);
        return Optional.ofNullable(object.get("spec"))
                .filter(_ -> WRITER.text(object).equals(WellKnown.OWN_REPORTER))
                .flatMap(ReportDocument.SPEC::readLeniently)
                .map(spec -> new DataReport(id.namespace(), id.name(), spec));
    }

    @Override
    public void write(DataReport report) throws IOException {
        var reports = in(report.namespace());
        try {
            @Nullable GenericKubernetesResource stored = reports.withName(report.name()).get();
            if (stored == null) {
                reports.resource(with(blank(report), report.spec())).create();
            } else if (isOurs(stored)) {
                reports.resource(with(stored, report.spec())).update();
            } else {
                throw new IOException(
                        "somebody else wrote the report %s, so this reporter leaves that DataReport alone; delete it, or choose another name with the annotation %s"
                                .formatted(report.key(), WellKnown.REPORT_NAME));
            }
        } catch (KubernetesClientException e) {
            throw new IOException(
                    "the report %s cannot be written: %s".formatted(report.key(), ApiErrors.of(e)),
                    e);
        }
    }

    @Override
    public void delete(String namespace, String name) throws IOException {
        try {
            var report = in(namespace).withName(name);
            @Nullable GenericKubernetesResource stored = report.get();
            if (stored != null && isOurs(stored)) {
                report.lockResourceVersion(stored.getMetadata().getResourceVersion()).delete();
            }
        } catch (KubernetesClientException e) {
            throw new IOException(
                    "the report %s/%s cannot be deleted: %s"
                            .formatted(namespace, name, ApiErrors.of(e)),
                    e);
        }
    }

    private NonNamespaceOperation<GenericKubernetesResource, ?, Resource<GenericKubernetesResource>>
            in(String place) {
        return client.genericKubernetesResources(Kinds.REPORT.context()).inNamespace(place);
    }

    private static boolean isOurs(GenericKubernetesResource report) {
        return WellKnown.OWN_REPORTER.equals(
                report.getMetadata().getLabels().get(WellKnown.WRITTEN_BY));
    }

    private static GenericKubernetesResource blank(DataReport report) {
        GenericKubernetesResource object = new GenericKubernetesResource();
        object.setApiVersion(ReportDocument.API_VERSION);
        object.setKind(DataReport.KIND);
        object.setMetadata(
                new ObjectMetaBuilder()
                        .withNamespace(report.namespace())
                        .withName(report.name())
                        .addToLabels(WellKnown.WRITTEN_BY, WellKnown.OWN_REPORTER)
                        .build());
        return object;
    }

    private static GenericKubernetesResource with(
            GenericKubernetesResource object, ReportSpec spec) {
        object.setAdditionalProperty("spec", ReportDocument.SPEC.write(spec));
        return object;
    }
}
