package io.taffrail.gateway.rest.write;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.gateway.trace.TraceContext;
import io.taffrail.protocol.records.RecordHeader;
import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Turns the HTTP headers of a request into record headers, apart from {@code Kafka-Header-*}. */
public final class RequestHeaders {

    private RequestHeaders() {}

    /** Adds every value of the named headers, with the bytes that were sent. */
    public static void keep(HttpCall call, List<String> names, List<RecordHeader> headers) {
        for (String name : names) {
            // The trace context is added as a whole.
            if (name.equals(TraceContext.PARENT) || name.equals(TraceContext.STATE)) {
                continue;
            }
            for (String value : all(call, name)) {
                headers.add(new RecordHeader(name, value.getBytes(ISO_8859_1)));
            }
        }
    }

    /** Null if the request has no valid trace context. */
    static @Nullable TraceContext trace(HttpCall call) {
        return call.header(TraceContext.PARENT) == null
                ? null
                : TraceContext.of(
                        String.join(",", all(call, TraceContext.PARENT)),
                        String.join(",", all(call, TraceContext.STATE)));
    }

    /** Adds the request's trace context to a record. */
    static UnaryOperator<NewRecord> tracing(HttpCall call) {
        TraceContext trace = trace(call);
        return trace == null ? UnaryOperator.identity() : trace::addTo;
    }

    private static List<String> all(HttpCall call, String name) {
        return Collections.list(call.request().getHeaders(name));
    }
}
