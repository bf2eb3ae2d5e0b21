package io.taffrail.sql.process;

import io.taffrail.sql.ResultSink.ResultColumn;
import java.util.List;

/**
 * A statement's result, as the engine process returns it.
 *
 * @param rows comma-separated JSON arrays
 * @param hasMore whether the result has additional rows
 * @param notes warnings about omitted or changed values
 */
public record SqlJsonResult(
        List<ResultColumn> columns, byte[] rows, boolean hasMore, List<String> notes) {}
