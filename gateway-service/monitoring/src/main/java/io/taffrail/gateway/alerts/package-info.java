/** Detects problems, and publishes their start and end to a topic. */
@NullMarked
package io.taffrail.gateway.alerts;

import org.jspecify.annotations.NullMarked;
