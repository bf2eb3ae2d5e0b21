/**
 * The storage engine. This package contains the parts that its sub-packages share: log
 * configuration, file names, checkpoint files and leader epochs. Files are accessed only through
 * {@code kernel.disk}, and records are plain bytes: neither this package nor a sub-package depends
 * on Kafka, Netty or Spring.
 */
@NullMarked
package io.taffrail.broker.storage;

import org.jspecify.annotations.NullMarked;
