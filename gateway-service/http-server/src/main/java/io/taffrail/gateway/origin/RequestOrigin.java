package io.taffrail.gateway.origin;

import org.jspecify.annotations.Nullable;

/**
 * The headers and addresses of a request that show its origin.
 *
 * @param origin the page's origin; null from programs, and from pages that only read
 * @param site {@code Sec-Fetch-Site}, which browsers write and no page can; they leave it out where
 *     neither encryption nor localhost makes them trust the address
 * @param host the address in {@code Host}
 * @param client the address that the client used, as a proxy reports it; null without a proxy
 * @param isProxied whether any header shows a proxy
 * @param isChange whether it changes something, or opens a socket
 */
record RequestOrigin(
        @Nullable String origin,
        @Nullable String site,
        @Nullable Authority host,
        @Nullable Authority client,
        boolean isProxied,
        boolean isChange) {}
