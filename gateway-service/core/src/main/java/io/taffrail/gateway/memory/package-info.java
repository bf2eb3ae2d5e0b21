/**
 * Limits the memory of HTTP requests and responses. A request is granted memory, waits for it, or
 * is rejected. Any thread may reserve memory.
 */
@NullMarked
package io.taffrail.gateway.memory;

import org.jspecify.annotations.NullMarked;
