/**
 * The write pipeline, and the formats that parse requests for it and render its results. Each
 * request runs on a virtual thread, which may block.
 */
@NullMarked
package io.taffrail.gateway.rest.write;

import org.jspecify.annotations.NullMarked;
