package io.taffrail.protocol.wire;

import io.taffrail.kernel.metadata.FieldReader;
import io.taffrail.kernel.metadata.FieldWriter;
import java.util.List;
import org.apache.kafka.common.protocol.Message;

/** A list of {@link RejectedWrites}. Version 0: their fields in order. */
public final class RejectedWritesResponse extends FieldMessage {

    private List<RejectedWrites> rejected = List.of();

    public RejectedWritesResponse() {
        super(ApiCatalog.REJECTED_WRITES);
    }

    public RejectedWritesResponse(List<RejectedWrites> rejected) {
        this();
        this.rejected = rejected;
    }

    public List<RejectedWrites> rejected() {
        return rejected;
    }

    @Override
    void write(FieldWriter out) {
        out.list(
                rejected,
                each -> {
                    out.text(each.topic());
                    out.text(each.reason());
                    out.number(each.count());
                    out.number(each.sinceMs());
                    out.text(each.message());
                });
    }

    @Override
    void read(FieldReader in) {
        rejected =
                in.list(() ->
                        new RejectedWrites(
                                in.text(), in.text(), in.number(), in.number(), in.text()));
    }

    @Override
    public Message duplicate() {
        return new RejectedWritesResponse(rejected);
    }
}
