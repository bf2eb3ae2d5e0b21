/**
 * The journal, which makes the appends to many logs durable with one sync, and its replay after a
 * crash. The sync thread of the log directory writes it.
 */
@NullMarked
package io.taffrail.broker.storage.journal;

import org.jspecify.annotations.NullMarked;
