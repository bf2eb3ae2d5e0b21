package io.taffrail.protocol.wire;

import java.util.UUID;

/** A request about a broker's stray logs. Version 0: action, path, topic id, partition. */
public record StrayLogsRequest(Action action, String path, UUID topicId, int partition)
        implements FieldMessage {

    /** The ordinal is the code on the wire. */
    public enum Action {
        COUNT,
        LIST,
        REMOVE,
        ADOPT
    }

    private static final UUID NO_TOPIC = new UUID(0, 0);

    public static StrayLogsRequest count() {
        return new StrayLogsRequest(Action.COUNT, "", NO_TOPIC, -1);
    }

    public static StrayLogsRequest list() {
        return new StrayLogsRequest(Action.LIST, "", NO_TOPIC, -1);
    }

    public static StrayLogsRequest remove(String path) {
        return new StrayLogsRequest(Action.REMOVE, path, NO_TOPIC, -1);
    }

    public static StrayLogsRequest adopt(String path, UUID topicId, int partition) {
        return new StrayLogsRequest(Action.ADOPT, path, topicId, partition);
    }

    public boolean isChange() {
        return action == Action.REMOVE || action == Action.ADOPT;
    }
}
