package dev.holdfast.policy.document;

import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.PolicySpec;
import dev.holdfast.policy.PolicyStatus;
import dev.holdfast.report.DataReport;
import dev.holdfast.report.ReportSpec;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The CustomResourceDefinition of policies, made from the records. */
public final class CrdDocument {
    /** {@code metadata.name} of the definition. */
    public static final String NAME = "dataplacementpolicies." + DataPlacementPolicy.GROUP;

    private static final String KIND_DOC =
            "DataPlacementPolicy says which pods hold data, how that data is replicated, and which"
                    + " failures it must survive.";

    private CrdDocument() {}

    /** The object (apiextensions.k8s.io/v1) as a plain tree; the order of keys is fixed. */
    public static Map<String, Object> tree() {
        return definition(NAME, names(), version());
    }

    /** The same for a DataReport. */
    public static Map<String, Object> report() {
        Map<String, Object> names =
                ordered(
                        "kind",
                        DataReport.KIND,
                        "listKind",
                        DataReport.KIND + "List",
                        "plural",
                        DataReport.PLURAL,
                        "singular",
                        "datareport");
        Map<String, Object> version =
                ordered(
                        "name",
                        DataPlacementPolicy.VERSION,
                        "served",
                        true,
                        "storage",
                        true,
                        "additionalPrinterColumns",
                        List.of(
                                column("Database", "string", ".spec.database", "The software."),
                                column(
                                        "Leader",
                                        "string",
                                        ".spec.members[?(@.leader==true)].pod",
                                        "A member that leads."),
                                column(
                                        "Observed",
                                        "date",
                                        ".spec.observedAt",
                                        "How long ago the database was asked."),
                                column(
                                        "Failure",
                                        "string",
                                        ".spec.failure",
                                        "Why it could not be asked the last time.")),
                        "schema",
                        Map.of(
                                "openAPIV3Schema",
                                root(
                                        "What a database says about its members and replica groups.",
                                        properties(ReportSpec.class))));
        return definition(DataReport.PLURAL + "." + DataPlacementPolicy.GROUP, names, version);
    }

    private static Map<String, Object> definition(
            String name, Map<String, Object> names, Map<String, Object> version) {
        return ordered(
                "apiVersion",
                "apiextensions.k8s.io/v1",
                "kind",
                "CustomResourceDefinition",
                "metadata",
                Map.of("name", name),
                "spec",
                ordered(
                        "group",
                        DataPlacementPolicy.GROUP,
                        "scope",
                        "Namespaced",
                        "names",
                        names,
                        "versions",
                        List.of(version)));
    }

    private static Map<String, Object> names() {
        return ordered(
                "kind",
                DataPlacementPolicy.KIND,
                "listKind",
                DataPlacementPolicy.KIND + "List",
                "plural",
                "dataplacementpolicies",
                "singular",
                "dataplacementpolicy",
                "shortNames",
                List.of("dpp"));
    }

    private static Map<String, Object> version() {
        return ordered(
                "name",
                DataPlacementPolicy.VERSION,
                "served",
                true,
                "storage",
                true,
                "subresources",
                Map.of("status", Map.of()),
                "additionalPrinterColumns",
                List.of(
                        column(
                                "Safe",
                                "string",
                                ".status.safe",
                                "Whether the database tolerates the failures that the policy names."),
                        column(
                                "Members",
                                "string",
                                ".status.members",
                                "Existing and expected members."),
                        column("Ready", "string", ".status.ready", "Ready and expected members."),
                        column(
                                "State",
                                "string",
                                ".status.conditions[?(@.type==\"Available\")].reason",
                                "Whether the database serves now, or has stopped."),
                        column("Mode", "string", ".spec.enforcement", "Warn or Enforce."),
                        column(
                                "Generated",
                                "string",
                                ".metadata.labels.holdfast\\.dev/generated",
                                "Whether Holdfast keeps it for a protected namespace."),
                        column(
                                "Checked",
                                "date",
                                ".status.checkedAt",
                                "How long ago that was evaluated."),
                        column("Why", "string", ".status.why", "What decides whether it is safe."),
                        wide(
                                column(
                                        "Not enforced",
                                        "string",
                                        ".metadata.annotations.holdfast\\.dev/not-enforced",
                                        "The guess because of which a generated policy only warns."))),
                "schema",
                Map.of("openAPIV3Schema", root()));
    }

    private static Map<String, Object> column(String name, String type, String path, String doc) {
        return ordered("name", name, "type", type, "jsonPath", path, "description", doc);
    }

    /** Only {@code -o wide} shows it. */
    private static Map<String, Object> wide(Map<String, Object> column) {
        Map<String, Object> wide = new LinkedHashMap<>(column);
        wide.put("priority", 1);
        return wide;
    }

    private static Map<String, Object> properties(Class<? extends Record> spec) {
        Map<String, Object> properties = new LinkedHashMap<>();
        properties.put(
                "apiVersion",
                ordered("type", "string", "description", "The API group and version."));
        properties.put("kind", ordered("type", "string", "description", "The kind of object."));
        properties.put(
                "metadata",
                ordered(
                        "type",
                        "object",
                        "properties",
                        Map.of("name", ordered("type", "string", "maxLength", 253))));
        properties.put("spec", ShapeSchema.of(spec));
        return properties;
    }

    private static Map<String, Object> root() {
        Map<String, Object> properties = properties(PolicySpec.class);
        Map<String, Object> status = ShapeSchema.of(PolicyStatus.class);
        // A new policy then has observedGeneration 0. Without any status, Flux takes it for ready.
        status.put("default", Map.of());
        properties.put("status", status);
        return root(KIND_DOC, properties);
    }

    private static Map<String, Object> root(String description, Map<String, Object> properties) {
        return ordered(
                "type",
                "object",
                "description",
                description,
                "required",
                List.of("spec"),
                "properties",
                properties);
    }

    /** A map of alternating keys and values that keeps their order. */
    static Map<String, Object> ordered(Object... keysAndValues) {
        Map<String, Object> map = new LinkedHashMap<>();
        for (int i = 0; i < keysAndValues.length; i += 2) {
            map.put((String) keysAndValues[i], keysAndValues[i + 1]);
        }
        return map;
    }
}
