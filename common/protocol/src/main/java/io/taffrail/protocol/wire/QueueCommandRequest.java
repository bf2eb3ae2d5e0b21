package io.taffrail.protocol.wire;

import io.taffrail.kernel.metadata.FieldReader;
import io.taffrail.kernel.metadata.FieldWriter;
import io.taffrail.protocol.wire.QueueCommand.Action;
import io.taffrail.protocol.wire.QueueCommand.Item;
import java.util.Objects;
import org.apache.kafka.common.protocol.Message;
import org.jspecify.annotations.Nullable;

/** QueueCommand 0: a {@link QueueCommand}. */
public final class QueueCommandRequest extends FieldMessage {

    private @Nullable QueueCommand command;

    public QueueCommandRequest() {
        super(ApiCatalog.QUEUE_COMMAND);
    }

    public QueueCommandRequest(QueueCommand command) {
        this();
        this.command = command;
    }

    public QueueCommand command() {
        return Objects.requireNonNull(command);
    }

    @Override
    @SuppressWarnings("EnumOrdinal")
    void write(FieldWriter out) {
        out.text(command().group());
        out.uuid(command().topicId());
        out.u8(command().action().ordinal());
        out.number(command().millis());
        out.nullableText(command().reason());
        out.list(
                command().items(),
                item -> {
                    out.number(item.partition());
                    out.number(item.offset());
                    out.fixed64(item.token());
                });
    }

    @Override
    @SuppressWarnings("EnumOrdinal")
    void read(FieldReader in) {
        command =
                new QueueCommand(
                        in.text(),
                        in.uuid(),
                        Action.values()[in.u8()],
                        in.number(),
                        in.nullableText(),
                        in.list(() -> new Item(in.integer(), in.number(), in.fixed64())));
    }

    @Override
    public Message duplicate() {
        return new QueueCommandRequest(command());
    }
}
