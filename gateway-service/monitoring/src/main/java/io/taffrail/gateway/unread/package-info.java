/**
 * Warns before records are deleted unread, and reports it afterwards
 * (docs/internals/unread-records.md). One blocking thread runs the checks for the groups that this
 * gateway coordinates.
 */
@NullMarked
package io.taffrail.gateway.unread;

import org.jspecify.annotations.NullMarked;
