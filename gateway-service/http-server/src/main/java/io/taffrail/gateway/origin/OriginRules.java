package io.taffrail.gateway.origin;

import org.jspecify.annotations.Nullable;

/**
 * Decides from its origin whether a request is served. A node may run without authentication, and a
 * browser lets any page send requests to any node that its user can reach. The rules therefore use
 * only headers that a page cannot set. Deterministic, without I/O.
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
     * Whether the request may be a DNS rebinding attack. The owner of a domain can point it to
     * 127.0.0.1. The browser then treats its pages as same-origin with this node, and lets them set
     * and read any header. They cannot change the host name or its port, which without a proxy is
     * the port that the browser connects to.
     *
     * @param localPort the port on which the request arrived
     */
    boolean mayBeRebinding(@Nullable Authority host, int localPort) {
        return isLoopback
                && host != null
                && host.portOr(HTTP_PORT) == localPort
                && isUntrustedName(host);
    }

    private boolean isUntrustedName(Authority host) {
        return host.isPublicName()
                && !host.host().equals(advertisedHost)
                && !allowed.hasHost(host.host());
    }

    OriginDecision decide(RequestOrigin request) {
        String origin = request.origin();
        if (origin == null || isWebhookSender(origin)) {
            boolean isCrossSite = request.site() != null && request.site().endsWith("-site");
            return isCrossSite && request.isChange() && !allowed.areAll()
                    ? OriginDecision.REJECTED
                    : OriginDecision.WELCOME;
        }
        if (allowed.has(origin)) {
            return OriginDecision.ALLOWED;
        }
        if (isSameOrigin(origin, request)) {
            return OriginDecision.WELCOME;
        }
        return request.isChange() ? OriginDecision.REJECTED : OriginDecision.UNREADABLE;
    }

    /**
     * Webhook senders put a name without a scheme in Origin, whereas a page's origin has a scheme.
     */
    static boolean isWebhookSender(String origin) {
        return !origin.contains("://") && !origin.equals(AllowedOrigins.NONE);
    }

    private boolean isSameOrigin(String origin, RequestOrigin request) {
        WebOrigin page = WebOrigin.parse(origin);
        if (page == null) {
            return false;
        }
        if (SAME_ORIGIN.equals(request.site()) || page.isServedAt(request.client())) {
            return true;
        }
        Authority host = request.host();
        boolean isNamedByProxy = request.isProxied() || !isLoopback;
        return host != null && page.isServedAt(host) && (isNamedByProxy || !isUntrustedName(host));
    }
}
