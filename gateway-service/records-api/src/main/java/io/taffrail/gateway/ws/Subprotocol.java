package io.taffrail.gateway.ws;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The subprotocol of a socket (RFC 6455, section 1.9). The default is JSON. */
enum Subprotocol {
    /** Records and all other messages are JSON in text frames. */
    JSON_V1("json.v1.taffrail.io"),
    /** Records are stored batches in binary frames. Other messages are as in {@link #JSON_V1}. */
    BIN_V1("bin.v1.taffrail.io");

    private final String token;

    Subprotocol(String token) {
        this.token = token;
    }

    String token() {
        return token;
    }

    static @Nullable Subprotocol parse(String token) {
        for (Subprotocol known : values()) {
            if (known.token.equals(token.strip().toLowerCase(Locale.ROOT))) {
                return known;
            }
        }
        return null;
    }
}
