package dev.holdfast.presets.format;

/** A file is no preset; the message says which, and why. */
public final class InvalidPresetException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public InvalidPresetException(String message) {
        super(message);
    }
}
