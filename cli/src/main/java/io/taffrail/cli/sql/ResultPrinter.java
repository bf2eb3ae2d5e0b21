package io.taffrail.cli.sql;

import io.taffrail.sql.ResultSink;

/** Prints a query result in one output format. */
public interface ResultPrinter extends ResultSink {

    /** Prints any buffered rows. */
    default void end() {}
}
