package io.taffrail.systemtest.libraries;

/** How a client reaches the gateway. */
enum Route {
    DIRECT,
    DIRECT_TLS,
    NGINX,
    /** nginx terminates TLS. */
    NGINX_TLS,
    CADDY,
    TRAEFIK,
    HAPROXY
}
