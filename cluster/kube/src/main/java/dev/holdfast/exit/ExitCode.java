package dev.holdfast.exit;

/**
 * What the process ends with; the same for every command and every output format. A code other than
 * 0 always comes with its reason on standard error.
 */
public final class ExitCode {
    /** Done; the answer of {@code drain-check} or {@code plan} is yes. */
    public static final int OK = 0;

    /** The answer of {@code drain-check} or {@code plan} is no, or {@code lint} found an error. */
    public static final int NO = 1;

    /** The answer is unknown: no policy covers the pod, or something else is not known. */
    public static final int CANNOT_TELL = 2;

    /** The command line was wrong (sysexits EX_USAGE). */
    public static final int USAGE = 64;

    /** A file or its content was wrong, or held nothing to judge (EX_DATAERR). */
    public static final int DATA = 65;

    /** A cluster or an address could not be had (EX_UNAVAILABLE). */
    public static final int UNAVAILABLE = 69;

    /** Our own mistake (EX_SOFTWARE). */
    public static final int BUG = 70;

    private ExitCode() {}
}
