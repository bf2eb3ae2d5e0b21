/**
 * Converts CSV files, as spreadsheets save them, to one JSON record per row. Used by the command
 * line and the gateway. An instance belongs to the thread that creates it.
 */
@NullMarked
package io.taffrail.schema.csv;

import org.jspecify.annotations.NullMarked;
