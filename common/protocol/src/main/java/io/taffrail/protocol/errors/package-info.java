/** The mapping between the kernel's rejections and the error codes of the Kafka protocol. */
@NullMarked
package io.taffrail.protocol.errors;

import org.jspecify.annotations.NullMarked;
