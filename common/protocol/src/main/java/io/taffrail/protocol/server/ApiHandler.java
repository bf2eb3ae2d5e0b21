package io.taffrail.protocol.server;

import io.taffrail.protocol.wire.Api;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Readable;

/**
 * Handles one API. A handler runs on the connection's event loop and must not block: it passes slow
 * work to a loop or a future, and may call {@link Exchange#respond} from any thread.
 */
public interface ApiHandler {

    /** The API key and the versions that this handler fully supports. */
    ApiRange range();

    /**
     * Reads the request body that follows the header.
     *
     * @throws RuntimeException if the bytes are not a valid request of that version
     */
    default ApiMessage read(Api api, Readable in, short version) {
        return api.requests().read(in, version);
    }

    /** Called once per request. The exchange must be completed exactly once. */
    void handle(Exchange exchange);
}
