/** The summary that {@code ./test} prints. It runs on one thread. */
@NullMarked
package io.taffrail.tools;

import org.jspecify.annotations.NullMarked;
