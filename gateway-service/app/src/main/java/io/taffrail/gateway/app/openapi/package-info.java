/**
 * Builds the OpenAPI document. Springdoc calls these classes on the thread of the first request for
 * it.
 */
@NullMarked
package io.taffrail.gateway.app.openapi;

import org.jspecify.annotations.NullMarked;
