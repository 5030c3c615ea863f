package dev.holdfast.report;

import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.document.Problem;
import dev.holdfast.policy.document.RecordDocument;
import java.util.LinkedHashMap;
import java.util.Map;

/** A report as a plain tree (Map, List, String, Number, Boolean). */
public final class ReportDocument {
    /** Of the object. */
    public static final String API_VERSION =
            DataPlacementPolicy.GROUP + "/" + DataPlacementPolicy.VERSION;

    /** Reads and writes {@code spec}. The paths of its {@link Problem}s begin within it. */
    public static final RecordDocument<ReportSpec> SPEC = RecordDocument.of(ReportSpec.class);

    private ReportDocument() {}

    /** The whole object. */
    public static Map<String, Object> write(DataReport report) {
        Map<String, Object> metadata = new LinkedHashMap<>();
        metadata.put("name", report.name());
        metadata.put("namespace", report.namespace());
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("apiVersion", API_VERSION);
        object.put("kind", DataReport.KIND);
        object.put("metadata", metadata);
        object.put("spec", SPEC.write(report.spec()));
        return object;
    }
}
