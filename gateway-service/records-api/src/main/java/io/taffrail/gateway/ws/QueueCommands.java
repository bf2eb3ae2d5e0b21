package io.taffrail.gateway.ws;

import io.taffrail.gateway.json.JsonFields;
import io.taffrail.gateway.queue.QueueWorker;
import io.taffrail.gateway.queue.Settlement;
import io.taffrail.gateway.stream.Credit;
import io.taffrail.gateway.stream.Encoding;
import io.taffrail.gateway.stream.RecordShape;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.protocol.wire.GatewayFetch;
import io.taffrail.protocol.wire.QueueCommand;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Parses the frames of queue workers. */
final class QueueCommands {

    private static final Set<String> SUBSCRIBE_FIELDS =
            Set.of(
                    "type",
                    "id",
                    "topics",
                    "group",
                    "group_type",
                    "limit",
                    "lock_ms",
                    "credit",
                    "format");

    private QueueCommands() {}

    /**
     * @return null if the frame is not for a queue
     * @throws IllegalArgumentException if it is invalid
     */
    static @Nullable Command parse(String type, String id, JsonFields fields) {
        if (type.equals("subscribe") && fields.has("group_type")) {
            return subscribe(id, fields);
        }
        Settlement.Kind kind = Settlement.Kind.of(type);
        return kind == null || (kind == Settlement.Kind.ACK && !fields.has("receipts"))
                ? null
                : new Command.Settle(id, Settlement.parse(kind, fields, Set.of("type", "id")));
    }

    private static Command subscribe(String id, JsonFields fields) {
        require(
                fields.text("group_type", "").equals("share"),
                "\"group_type\" is %s: use share, or omit it for a consumer group"
                        .formatted(fields.text("group_type", "")));
        fields.only("a subscription to a queue", SUBSCRIBE_FIELDS);
        List<String> topics = fields.texts("topics", "an array such as [\"orders\"]");
        String group = fields.text("group", "");
        if (topics == null || topics.size() != 1 || group.isEmpty()) {
            throw new IllegalArgumentException(
                    "a subscription to a queue requires \"group\" and exactly one name in \"topics\"");
        }
        long limit =
                fields.number(
                        "limit",
                        fields.has("credit") ? QueueWorker.LIMIT_MAX : QueueWorker.LIMIT_DEFAULT);
        require(
                limit >= 1 && limit <= QueueWorker.LIMIT_MAX,
                "\"limit\" is %d: use 1 to %d".formatted(limit, QueueWorker.LIMIT_MAX));
        long lockMs = fields.number("lock_ms", QueueCommand.GROUP_DEFAULT);
        Rejection rejection = new GatewayFetch(lockMs).rejection();
        if (rejection != null) {
            throw new IllegalArgumentException(rejection.message());
        }
        Encoding encoding = CommandParser.encoding(fields);
        require(
                encoding.shape() == RecordShape.RECORD,
                "a queue does not deliver CloudEvents: omit \"format\"");
        return new Command.Work(
                id,
                topics.getFirst(),
                group,
                new QueueWorker.Options((int) limit, lockMs, encoding),
                fields.number("credit", Credit.UNLIMITED));
    }

    private static void require(boolean isValid, String message) {
        if (!isValid) {
            throw new IllegalArgumentException(message);
        }
    }
}
