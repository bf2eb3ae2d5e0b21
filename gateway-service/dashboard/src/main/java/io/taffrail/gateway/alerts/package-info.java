/** Publishes the start and the end of problems to a topic. */
@NullMarked
package io.taffrail.gateway.alerts;

import org.jspecify.annotations.NullMarked;
