package io.taffrail.gateway.origin;

/** The decision about a request by its origin. */
enum OriginDecision {
    /** A program, or a page of this node. */
    WELCOME,
    /** A page of an allowed origin; the answer has CORS headers. */
    ALLOWED,
    /** A foreign page that changes nothing; its browser does not show it the answer. */
    UNREADABLE,
    /** A foreign page that would change something. */
    REFUSED
}
