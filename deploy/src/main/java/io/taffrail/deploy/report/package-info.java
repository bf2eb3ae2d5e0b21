/** The summary that {@code ./test} prints. It runs on one thread. */
@NullMarked
package io.taffrail.deploy.report;

import org.jspecify.annotations.NullMarked;
