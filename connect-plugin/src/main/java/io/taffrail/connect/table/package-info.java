/**
 * Fits records to the actual columns of a sink's table. An instance belongs to one task or request.
 */
@NullMarked
package io.taffrail.connect.table;

import org.jspecify.annotations.NullMarked;
