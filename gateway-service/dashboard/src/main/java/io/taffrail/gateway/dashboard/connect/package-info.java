/** The status of Kafka Connect connectors, as reported by the workers. Usable on any thread. */
@NullMarked
package io.taffrail.gateway.dashboard.connect;

import org.jspecify.annotations.NullMarked;
