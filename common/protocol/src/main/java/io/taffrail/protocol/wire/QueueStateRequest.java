package io.taffrail.protocol.wire;

import io.taffrail.kernel.metadata.FieldReader;
import io.taffrail.kernel.metadata.FieldWriter;
import java.util.Objects;
import org.apache.kafka.common.protocol.Message;
import org.jspecify.annotations.Nullable;

/** QueueState 0: a {@link QueueStateChange}. */
public final class QueueStateRequest extends FieldMessage {

    private @Nullable QueueStateChange change;

    public QueueStateRequest() {
        super(ApiCatalog.QUEUE_STATE);
    }

    public QueueStateRequest(QueueStateChange change) {
        this();
        this.change = change;
    }

    public QueueStateChange change() {
        return Objects.requireNonNull(change);
    }

    @Override
    void write(FieldWriter out) {
        change().key().write(out);
        out.bool(change().isLoad());
        out.number(change().leaderEpoch());
        out.number(change().sequence());
        out.number(change().metadataMs());
        out.bytes(change().state());
    }

    @Override
    void read(FieldReader in) {
        change =
                new QueueStateChange(
                        QueueKey.read(in),
                        in.bool(),
                        in.integer(),
                        in.number(),
                        in.number(),
                        in.bytes());
    }

    @Override
    public Message duplicate() {
        return new QueueStateRequest(change());
    }
}
