package io.taffrail.gateway.rest.write;

import io.taffrail.gateway.http.HttpCall;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** When the response to an upload starts: the parameter {@code results}. */
public enum ResultTiming {
    /** At once. The client reads while it sends. */
    STREAM,
    /** At the end of the body, so that the status applies to all of it. */
    END,
    /** Like {@link #END}, unless the start of the body shows that the client reads meanwhile. */
    AUTO;

    private static final List<String> PROXY_HEADERS =
            List.of(
                    "Forwarded",
                    "X-Forwarded-For",
                    "X-Forwarded-Host",
                    "X-Forwarded-Proto",
                    "X-Real-IP",
                    "Via");

    /**
     * Never {@link #AUTO} behind a proxy. Once a response has started, Caddy and Traefik discard
     * parts of the request body, and nginx can stall it.
     */
    public static ResultTiming of(HttpCall call, ResultTiming ifAbsent) {
        ResultTiming timing = requested(call, ifAbsent);
        return timing == AUTO && PROXY_HEADERS.stream().anyMatch(name -> call.header(name) != null)
                ? END
                : timing;
    }

    static ResultTiming requested(HttpCall call, ResultTiming ifAbsent) {
        return call.option("results", ifAbsent, ResultTiming::parse, "stream, end or auto");
    }

    private static @Nullable ResultTiming parse(String text) {
        return switch (text) {
            case "stream" -> STREAM;
            case "end" -> END;
            case "auto" -> AUTO;
            default -> null;
        };
    }
}
