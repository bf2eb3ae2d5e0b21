/**
 * HTTP requests and error response formats. Each request has its own objects, on its own thread.
 */
@NullMarked
package io.taffrail.gateway.http;

import org.jspecify.annotations.NullMarked;
