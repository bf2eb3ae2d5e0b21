package io.taffrail.gateway.rest;

import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.json.IsoTime;
import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.table.RecordTag;
import io.taffrail.kernel.metadata.TopicImage;
import java.io.IOException;

/** Where a table's record was written. */
record TableWrite(int partition, long offset, long timestampMs) {

    void respond(HttpCall call, TopicImage topic, int status, boolean hasValue) throws IOException {
        if (hasValue && offset >= 0) {
            var tag = new RecordTag(topic.id(), partition, offset);
            call.response().setHeader("ETag", tag.ofRecord());
        }
        if ("minimal".equals(call.preference("return"))) {
            if (offset >= 0) {
                TableEndpoint.place(call, partition, offset);
            }
            call.empty(204);
            return;
        }
        var out = new JsonBytes(160);
        out.ascii("{\"topic\":").string(topic.name()).raw((byte) ',');
        ProduceEndpoint.place(out, partition, offset, timestampMs, new IsoTime());
        out.ascii("}\n");
        call.send(status, "application/json", out.array(), out.size());
    }
}
