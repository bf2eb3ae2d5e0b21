/**
 * {@code taffrail apply} and {@code taffrail export}: the set-up file, and a {@code Kind} for each
 * of its sections. Everything runs on the command's thread.
 */
@NullMarked
package io.taffrail.cli.setup;

import org.jspecify.annotations.NullMarked;
