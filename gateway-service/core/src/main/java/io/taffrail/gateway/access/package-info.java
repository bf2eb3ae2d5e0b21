/**
 * Whose request it is, and what that caller may do while its streams and sockets are open. Any
 * thread may ask.
 */
@NullMarked
package io.taffrail.gateway.access;

import org.jspecify.annotations.NullMarked;
