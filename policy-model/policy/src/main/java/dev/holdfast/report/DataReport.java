package dev.holdfast.report;

import java.time.Duration;

/** One report object. Its API group and version are those of a policy. */
public record DataReport(String namespace, String name, ReportSpec spec) {
    /** The kind. */
    public static final String KIND = "DataReport";

    /** The resource. */
    public static final String PLURAL = "datareports";

    /** A report that is older gives no yes. */
    public static final Duration FRESH = Duration.ofSeconds(90);

    /** The writer's clock may be this far ahead. A report from a later time gives no yes. */
    public static final Duration SKEW = Duration.ofSeconds(5);

    /** {@code namespace/name}, unique in a cluster. */
    public String key() {
        return namespace + "/" + name;
    }
}
