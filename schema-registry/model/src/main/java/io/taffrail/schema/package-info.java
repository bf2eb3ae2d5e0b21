/**
 * The state of the schema registry: an immutable image, built from the entries of the topic {@code
 * _schemas}. Gateways and brokers each keep one. No threads and no network access.
 */
@NullMarked
package io.taffrail.schema;

import org.jspecify.annotations.NullMarked;
