/**
 * The input and output of {@code taffrail sql}. The engine's threads read records, each with its
 * own consumer. Everything else is used by the command's thread.
 */
@NullMarked
package io.taffrail.cli.sql;

import org.jspecify.annotations.NullMarked;
