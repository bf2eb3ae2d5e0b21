package io.taffrail.cli.sql;

import io.taffrail.cli.command.Output;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Prints one JSON object per row and line. */
public final class JsonPrinter implements ResultPrinter {

    private final PrintStream out;
    private final List<String> names = new ArrayList<>();

    public JsonPrinter(PrintStream out) {
        this.out = out;
    }

    /** SQL allows duplicate column names, but a JSON object does not. */
    @Override
    public void columns(List<ResultColumn> columns) {
        for (ResultColumn column : columns) {
            String name = column.name();
            for (int i = 2; names.contains(name); i++) {
                name = column.name() + "_" + i;
            }
            names.add(name);
        }
    }

    @Override
    public boolean row(List<@Nullable Object> cells) {
        Map<String, @Nullable Object> row = new LinkedHashMap<>();
        for (int i = 0; i < names.size(); i++) {
            row.put(names.get(i), cells.get(i));
        }
        Output.json(out, row);
        return !out.checkError();
    }
}
