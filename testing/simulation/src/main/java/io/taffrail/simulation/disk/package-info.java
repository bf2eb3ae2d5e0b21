/**
 * An in-memory disk with realistic, seeded failures. It is single-threaded and depends only on
 * {@code kernel.disk}.
 */
@NullMarked
package io.taffrail.simulation.disk;

import org.jspecify.annotations.NullMarked;
