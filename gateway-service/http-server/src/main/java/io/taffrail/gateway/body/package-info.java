/** Reads, limits and decodes request bodies, on the thread of the request. */
@NullMarked
package io.taffrail.gateway.body;

import org.jspecify.annotations.NullMarked;
