/**
 * The command line. It accesses a cluster through Kafka's own clients, as any other program would,
 * and imports nothing from the services.
 */
@NullMarked
package io.taffrail.cli;

import org.jspecify.annotations.NullMarked;
