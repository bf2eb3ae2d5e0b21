package io.taffrail.gateway.origin;

import org.jspecify.annotations.Nullable;

/**
 * Decides by its origin whether a request is answered. There is no authentication, and a browser
 * lets every page send requests to each node that its user can reach. So the rules use only headers
 * that a page cannot set. Pure.
 */
final class OriginRules {

    private static final String SAME_ORIGIN = "same-origin";
    private static final int HTTP_PORT = 80;

    private final AllowedOrigins allowed;
    private final boolean isLoopback;
    private final @Nullable String advertisedHost;

    /**
     * @param isLoopback whether only this machine can connect
     * @param advertisedHost the host name that this node advertises
     */
    OriginRules(AllowedOrigins allowed, boolean isLoopback, @Nullable String advertisedHost) {
        this.allowed = allowed;
        this.isLoopback = isLoopback;
        Authority advertised = Authority.parse(advertisedHost);
        this.advertisedHost = advertised == null ? null : advertised.host();
    }

    /**
     * Whether a browser came here by a foreign host name (DNS rebinding). The owner of a name can
     * point it to 127.0.0.1. The browser then takes its pages for those of this node, and lets them
     * set and read any header. They cannot change their host name, nor the port in it, which
     * without a proxy is the one that the browser connects to.
     *
     * @param localPort where the request came in
     */
    boolean isStrange(@Nullable Authority host, int localPort) {
        return isLoopback
                && host != null
                && host.portOr(HTTP_PORT) == localPort
                && isNameOfOthers(host);
    }

    private boolean isNameOfOthers(Authority host) {
        return host.isPublicName()
                && !host.host().equals(advertisedHost)
                && !allowed.hasHost(host.host());
    }

    OriginDecision judge(RequestOrigin asked) {
        String origin = asked.origin();
        if (origin == null || isSendersName(origin)) {
            boolean isOfPage = asked.site() != null && asked.site().endsWith("-site");
            return isOfPage && asked.isChange() && !allowed.areAll()
                    ? OriginDecision.REFUSED
                    : OriginDecision.WELCOME;
        }
        if (allowed.has(origin)) {
            return OriginDecision.ALLOWED;
        }
        if (isOurs(origin, asked)) {
            return OriginDecision.WELCOME;
        }
        return asked.isChange() ? OriginDecision.REFUSED : OriginDecision.UNREADABLE;
    }

    /**
     * Senders of web hooks put a name without a scheme there; the origin of a page has a scheme.
     */
    static boolean isSendersName(String origin) {
        return !origin.contains("://") && !origin.equals(AllowedOrigins.NONE);
    }

    private boolean isOurs(String origin, RequestOrigin asked) {
        WebOrigin page = WebOrigin.parse(origin);
        if (page == null) {
            return false;
        }
        if (SAME_ORIGIN.equals(asked.site()) || page.isServedAt(asked.client())) {
            return true;
        }
        Authority host = asked.host();
        boolean isNamedByProxy = asked.isProxied() || !isLoopback;
        return host != null && page.isServedAt(host) && (isNamedByProxy || !isNameOfOthers(host));
    }
}
