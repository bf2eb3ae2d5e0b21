/** The commands {@code backup}, {@code restore} and {@code mirror}. */
@NullMarked
package io.taffrail.cli.backup;

import org.jspecify.annotations.NullMarked;
