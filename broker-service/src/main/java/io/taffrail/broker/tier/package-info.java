/**
 * Tiered storage: uploads a log's records to an object store, reads them back, and deletes objects.
 * No loop waits for the store. Each class names the thread that owns it.
 */
@NullMarked
package io.taffrail.broker.tier;

import org.jspecify.annotations.NullMarked;
