package dev.holdfast.reporters.run;

import dev.holdfast.report.DataReport;
import java.io.IOException;
import java.util.List;

/**
 * Where the reports of this program are kept. It never lists, replaces or deletes a report that
 * somebody else wrote. The message of an {@link IOException} goes into the log. Safe for concurrent
 * use.
 */
public interface ReportStore {
    /** The reports that this program wrote before it started. */
    List<DataReport> existing() throws IOException;

    /** Creates or replaces a report. */
    void write(DataReport report) throws IOException;

    /** Deletes a report, if it is there. */
    void delete(String namespace, String name) throws IOException;
}
