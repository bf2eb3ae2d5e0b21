/**
 * The controller's Kafka APIs, with one file per API. Handlers run on the connections' event loops
 * and never block. They convert a request to commands, and the replies to a response. This package
 * and {@code protocol} are the only ones that use Kafka's classes.
 */
@NullMarked
package io.taffrail.controller.api;

import org.jspecify.annotations.NullMarked;
