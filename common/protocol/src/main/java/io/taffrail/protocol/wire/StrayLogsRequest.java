package io.taffrail.protocol.wire;

import io.taffrail.kernel.metadata.FieldReader;
import io.taffrail.kernel.metadata.FieldWriter;
import java.util.UUID;
import org.apache.kafka.common.protocol.Message;

/** A request about a broker's stray logs. Version 0: action, path, topic id, partition. */
public final class StrayLogsRequest extends FieldMessage {

    /** The ordinal is the code on the wire. */
    public enum Action {
        COUNT,
        LIST,
        REMOVE,
        ADOPT
    }

    private static final UUID NO_TOPIC = new UUID(0, 0);

    private Action action;
    private String path;
    private UUID topicId;
    private int partition;

    public StrayLogsRequest() {
        this(Action.COUNT, "", NO_TOPIC, -1);
    }

    private StrayLogsRequest(Action action, String path, UUID topicId, int partition) {
        super(ApiCatalog.STRAY_LOGS);
        this.action = action;
        this.path = path;
        this.topicId = topicId;
        this.partition = partition;
    }

    public static StrayLogsRequest count() {
        return new StrayLogsRequest();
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

    public Action action() {
        return action;
    }

    public boolean isChange() {
        return action == Action.REMOVE || action == Action.ADOPT;
    }

    public String path() {
        return path;
    }

    public UUID topicId() {
        return topicId;
    }

    public int partition() {
        return partition;
    }

    @Override
    @SuppressWarnings("EnumOrdinal")
    void write(FieldWriter out) {
        out.u8(action.ordinal());
        out.text(path);
        out.uuid(topicId);
        out.number(partition);
    }

    @Override
    void read(FieldReader in) {
        int number = in.u8();
        if (number >= Action.values().length) {
            throw new IllegalArgumentException("unknown action " + number + " in StrayLogs");
        }
        action = Action.values()[number];
        path = in.text();
        topicId = in.uuid();
        partition = in.integer();
    }

    @Override
    public Message duplicate() {
        return new StrayLogsRequest(action, path, topicId, partition);
    }
}
