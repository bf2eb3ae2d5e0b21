package io.taffrail.kernel.metadata;

/**
 * Metadata that is truncated, damaged, or written by a newer version. It is never worked around,
 * because a wrong image is worse than a node that stops.
 */
public final class UnreadableMetadata extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public UnreadableMetadata(String message) {
        super(message);
    }
}
