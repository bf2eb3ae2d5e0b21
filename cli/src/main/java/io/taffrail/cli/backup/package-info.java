/** The commands {@code backup} and {@code restore}. */
@NullMarked
package io.taffrail.cli.backup;

import org.jspecify.annotations.NullMarked;
