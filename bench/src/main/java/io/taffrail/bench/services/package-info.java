/** The load of {@code bench/services}. One thread produces, and each consumer has its own. */
@NullMarked
package io.taffrail.bench.services;

import org.jspecify.annotations.NullMarked;
