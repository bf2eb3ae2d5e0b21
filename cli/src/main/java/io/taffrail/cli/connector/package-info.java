/** Commands that use the REST API of a Kafka Connect worker, which may belong to any cluster. */
@NullMarked
package io.taffrail.cli.connector;

import org.jspecify.annotations.NullMarked;
