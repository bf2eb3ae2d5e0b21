/**
 * The caller of a request, and that caller's permissions while its streams and sockets are open.
 * Any thread may call.
 */
@NullMarked
package io.taffrail.gateway.access;

import org.jspecify.annotations.NullMarked;
