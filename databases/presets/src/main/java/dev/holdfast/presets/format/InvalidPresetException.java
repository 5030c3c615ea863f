package dev.holdfast.presets.format;

/**
 * Thrown when a file is not a valid preset, or when a preset makes no valid policy or selector for
 * a database. The message says why, and names the file if one was being read.
 */
public final class InvalidPresetException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public InvalidPresetException(String message) {
        super(message);
    }
}
