/**
 * Applies the route table to requests: validation, authorization and auditing. Any thread may call
 * it.
 */
@NullMarked
package io.taffrail.gateway.app.routes;

import org.jspecify.annotations.NullMarked;
