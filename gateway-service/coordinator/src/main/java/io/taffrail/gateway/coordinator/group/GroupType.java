package io.taffrail.gateway.coordinator.group;

/** The membership protocol of a group. */
public enum GroupType {
    CLASSIC("classic"),
    CONSUMER("consumer"),
    SHARE("share"),
    STREAMS("streams");

    private final String wireName;

    GroupType(String wireName) {
        this.wireName = wireName;
    }

    /** The name in ListGroups responses and filters (KIP-848). */
    public String wireName() {
        return wireName;
    }
}
