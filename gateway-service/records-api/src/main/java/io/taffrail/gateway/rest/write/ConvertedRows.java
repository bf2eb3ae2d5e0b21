package io.taffrail.gateway.rest.write;

import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.memory.RequestMemory;
import io.taffrail.gateway.produce.NewRecord;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Returns the keys and values of converted rows as lines for {@code mode=record}. A client can then
 * import a long file in batches, each with an idempotency key.
 */
final class ConvertedRows {

    static final String MEDIA_TYPE = "application/x-ndjson";

    private ConvertedRows() {}

    static void send(HttpCall call, RecordSource records, RequestMemory memory)
            throws IOException, InterruptedException {
        call.response().setContentType(MEDIA_TYPE);
        var out = new JsonBytes(1024);
        while (records.hasNext()) {
            // The memory is released before the write, which a slow client can delay.
            try (var _ = memory.sending().takeInProgress(records.nextHeapBytes())) {
                for (NewRecord record : records.next()) {
                    append(out.ascii("{\"key\":"), record.key());
                    append(out.ascii(",\"value\":"), record.value());
                    out.ascii("}\n");
                }
            }
            call.response().getOutputStream().write(out.array(), 0, out.size());
            out.clear();
        }
    }

    private static void append(JsonBytes out, byte @Nullable [] bytes) {
        if (bytes == null) {
            out.ascii("null");
        } else {
            out.ascii("{\"base64\":\"").base64(bytes, 0, bytes.length).ascii("\"}");
        }
    }
}
