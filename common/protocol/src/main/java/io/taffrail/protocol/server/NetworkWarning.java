package io.taffrail.protocol.server;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Warns, at startup and on the dashboard, about a listener that other machines can reach without
 * authentication. Pure: it uses only the settings and resolves no names, so any name but localhost
 * counts as reachable.
 */
public final class NetworkWarning {

    /** What every client of a Kafka listener can do. */
    static final String OF_KAFKA =
            "read, change and delete every record and every setting of the cluster";

    private NetworkWarning() {}

    /** Whether other machines can connect to a listener on that host. */
    public static boolean isOpen(String host) {
        String plain = host.strip().toLowerCase(Locale.ROOT).replace("[", "").replace("]", "");
        boolean isLoopback =
                plain.equals("localhost")
                        || plain.equals("::1")
                        || plain.equals("0:0:0:0:0:0:0:1")
                        || plain.matches("127\\.\\d+\\.\\d+\\.\\d+");
        return !isLoopback;
    }

    /**
     * The warning to log for a listener.
     *
     * @param listener its name, such as {@code KAFKA}
     * @param allows what any client that reaches it can do
     * @return null if only this machine can connect
     */
    public static @Nullable String of(String listener, String host, int port, String allows) {
        return !isOpen(host)
                ? null
                : ("listener %s at %s:%d is OPEN TO THE NETWORK WITHOUT AUTHENTICATION: any client that reaches"
                                + " it can %s. Bind it to 127.0.0.1, restrict access with a firewall or a network policy, or"
                                + " require authentication (docs/guides/security.md)")
                        .formatted(listener, host, port, allows);
    }
}
