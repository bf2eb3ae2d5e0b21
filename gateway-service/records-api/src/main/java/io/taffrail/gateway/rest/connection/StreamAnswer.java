package io.taffrail.gateway.rest.connection;

import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.stream.Framing;
import java.io.IOException;
import java.util.function.Supplier;

/** Sends a streaming response: the headers immediately, and the body as it is produced. */
public final class StreamAnswer {

    private StreamAnswer() {}

    /**
     * @param enter acquires the stream's slot, or throws if there is none
     */
    public static void send(
            HttpCall call,
            Framing framing,
            Supplier<HttpStreams.Room> enter,
            StreamConnection.Body body)
            throws IOException {
        boolean isHead = call.method().equals("HEAD");
        HttpStreams.Room room = isHead ? () -> {} : enter.get();
        call.response().setStatus(200);
        call.response()
                .setContentType(
                        framing == Framing.EVENT
                                ? "text/event-stream;charset=UTF-8"
                                : "application/x-ndjson");
        call.response().setHeader("Cache-Control", "no-store");
        HttpCall.streams(call.response());
        if (isHead) {
            return;
        }
        if (StreamConnection.isPossible(call)) {
            StreamConnection.answer(call, body, room);
        } else {
            try (room) {
                body.send(call.response().getOutputStream());
            }
        }
    }
}
