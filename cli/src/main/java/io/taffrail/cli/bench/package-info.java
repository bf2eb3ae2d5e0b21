/** {@code taffrail bench}: a quick benchmark of the target cluster. */
@NullMarked
package io.taffrail.cli.bench;

import org.jspecify.annotations.NullMarked;
