/**
 * The cluster metadata as values: the immutable {@link io.taffrail.kernel.metadata.MetadataImage},
 * the events that are the only way to change it, and their encoding. Any thread may share an image.
 */
@NullMarked
package io.taffrail.kernel.metadata;

import org.jspecify.annotations.NullMarked;
