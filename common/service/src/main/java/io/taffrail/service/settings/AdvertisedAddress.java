package io.taffrail.service.settings;

import org.jspecify.annotations.Nullable;

/**
 * A node's advertised address as users write it: a host, and a port if that differs from the bound
 * port.
 *
 * @param port 0 for the bound port
 */
public record AdvertisedAddress(String host, int port) {

    /**
     * @param text {@code host}, {@code host:port}, {@code ::1} or {@code [::1]:port}
     * @throws IllegalArgumentException if the port is invalid
     */
    public static AdvertisedAddress parse(String text) {
        String port = portOf(text);
        String host = port == null ? text : text.substring(0, text.length() - port.length() - 1);
        return new AdvertisedAddress(
                host.replace("[", "").replace("]", ""), port == null ? 0 : port(port));
    }

    /**
     * @throws IllegalArgumentException if it is not a number from 0 to 65535
     */
    public static int port(String text) {
        try {
            int port = Integer.parseInt(text);
            if (port >= 0 && port <= 65_535) {
                return port;
            }
        } catch (NumberFormatException e) {
            // The error below is the same as for a number that is out of range.
        }
        throw new IllegalArgumentException("'" + text + "' is not a port: use 0 to 65535");
    }

    /** An IPv6 address without brackets also contains colons. */
    private static @Nullable String portOf(String text) {
        int colon = text.lastIndexOf(':');
        boolean followsHostName = colon >= 0 && text.indexOf(':') == colon;
        return followsHostName || text.startsWith("[") && text.contains("]:")
                ? text.substring(colon + 1)
                : null;
    }
}
