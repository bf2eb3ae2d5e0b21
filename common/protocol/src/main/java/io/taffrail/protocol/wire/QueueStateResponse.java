package io.taffrail.protocol.wire;

import io.taffrail.kernel.metadata.FieldReader;
import io.taffrail.kernel.metadata.FieldWriter;
import org.apache.kafka.common.protocol.Message;

/** QueueState 0: a {@link QueueStateResult}. */
public final class QueueStateResponse extends FieldMessage {

    private QueueStateResult result;

    public QueueStateResponse() {
        this(new QueueStateResult(null, new byte[0]));
    }

    public QueueStateResponse(QueueStateResult result) {
        super(ApiCatalog.QUEUE_STATE);
        this.result = result;
    }

    public QueueStateResult result() {
        return result;
    }

    @Override
    void write(FieldWriter out) {
        QueueResult.writeError(out, result.error());
        out.bytes(result.state());
    }

    @Override
    void read(FieldReader in) {
        result = new QueueStateResult(QueueResult.readError(in), in.bytes());
    }

    @Override
    public Message duplicate() {
        return new QueueStateResponse(result);
    }
}
