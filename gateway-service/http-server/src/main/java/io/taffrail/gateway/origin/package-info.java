/**
 * Checks the origin of HTTP requests by their headers: a program or a web page, of this node or a
 * foreign one, directly or through a proxy. The rules are pure; the filter runs on the request's
 * thread.
 */
@NullMarked
package io.taffrail.gateway.origin;

import org.jspecify.annotations.NullMarked;
