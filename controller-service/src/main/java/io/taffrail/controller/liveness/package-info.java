/**
 * Node liveness: turns heartbeats and connection events into commands that fence and unfence nodes.
 * Owned by the controller's loop. Nothing here changes metadata directly.
 */
@NullMarked
package io.taffrail.controller.liveness;

import org.jspecify.annotations.NullMarked;
