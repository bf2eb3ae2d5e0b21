package io.taffrail.gateway.coordinator.group.topology;

/** A condition that a successful heartbeat reports to the application. */
public record StreamsStatus(Code code, String detail) {
    /** Named as in the protocol. */
    public enum Code {
        STALE_TOPOLOGY,
        MISSING_SOURCE_TOPICS,
        INCORRECTLY_PARTITIONED_TOPICS,
        MISSING_INTERNAL_TOPICS,
        SHUTDOWN_APPLICATION,
        ASSIGNMENT_DELAYED,
        MISSING_CLIENT_TAGS
    }

    /** A detail can quote client input, and must fit into a string of the protocol. */
    private static final int DETAIL_CHARS_MAX = 2_000;

    public StreamsStatus {
        if (detail.length() > DETAIL_CHARS_MAX) {
            detail = detail.substring(0, DETAIL_CHARS_MAX) + "…";
        }
    }
}
