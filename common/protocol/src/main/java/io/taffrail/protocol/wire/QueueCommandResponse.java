package io.taffrail.protocol.wire;

import io.taffrail.kernel.metadata.FieldReader;
import io.taffrail.kernel.metadata.FieldWriter;
import java.util.List;
import org.apache.kafka.common.protocol.Message;

/** QueueCommand 0: one {@link QueueResult} for each item of the request. */
public final class QueueCommandResponse extends FieldMessage {

    private List<QueueResult> results;

    public QueueCommandResponse() {
        this(List.of());
    }

    public QueueCommandResponse(List<QueueResult> results) {
        super(ApiCatalog.QUEUE_COMMAND);
        this.results = results;
    }

    public List<QueueResult> results() {
        return results;
    }

    @Override
    void write(FieldWriter out) {
        out.list(results, result -> result.write(out));
    }

    @Override
    void read(FieldReader in) {
        results = in.list(() -> QueueResult.read(in));
    }

    @Override
    public Message duplicate() {
        return new QueueCommandResponse(results);
    }
}
