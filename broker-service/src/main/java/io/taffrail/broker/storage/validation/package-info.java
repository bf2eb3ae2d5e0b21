/**
 * Append requests and their results, and the checks that a batch must pass before it is written.
 * Each validator belongs to one thread.
 */
@NullMarked
package io.taffrail.broker.storage.validation;

import org.jspecify.annotations.NullMarked;
