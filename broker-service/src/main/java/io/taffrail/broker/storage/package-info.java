/**
 * The storage engine. This package has what all its parts share: the configuration of a log, file
 * names, checkpoint files and leader epochs. Files are accessed only through {@code kernel.disk},
 * and records are bytes: no Kafka, Netty or Spring class is known here or in a sub-package.
 */
@NullMarked
package io.taffrail.broker.storage;

import org.jspecify.annotations.NullMarked;
