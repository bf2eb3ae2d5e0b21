package io.taffrail.gateway.rest.write;

import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.json.JsonBytes;
import java.io.IOException;

/** A JSON response that has a Content-Length if it is short, and is sent in parts if it is long. */
public final class JsonResponseWriter {

    private static final int PART_BYTES = 64 * 1024;

    private final HttpCall call;
    private final int status;
    private final String mediaType;
    private final JsonBytes part = new JsonBytes(1024);
    private boolean hasBegun;

    public JsonResponseWriter(HttpCall call, int status, String mediaType) {
        this.call = call;
        this.status = status;
        this.mediaType = mediaType;
    }

    /** The buffer for the next output. */
    public JsonBytes part() {
        return part;
    }

    /** Sends the buffer if it has reached the part size. */
    public void sendIfFull() throws IOException {
        if (part.size() >= PART_BYTES) {
            send();
        }
    }

    public void end() throws IOException {
        if (hasBegun) {
            send();
        } else {
            call.send(status, mediaType, part.array(), part.size());
        }
    }

    private void send() throws IOException {
        if (!hasBegun) {
            call.response().setStatus(status);
            call.response().setContentType(mediaType);
            hasBegun = true;
        }
        call.response().getOutputStream().write(part.array(), 0, part.size());
        part.clear();
    }
}
