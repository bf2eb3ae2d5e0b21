package io.taffrail.cli.sql;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Prints a table with right-aligned numbers. It buffers the first rows to determine the column
 * widths, so later rows of a long result may be wider.
 */
public final class TablePrinter implements ResultPrinter {

    private static final int ROWS_HELD_MAX = 1_000;
    private static final String NULL = "-";

    /** The result column of EXPLAIN, a diagram that spans several lines. */
    private static final String PLAN = "explain_value";

    private final PrintStream out;
    private final List<List<String>> held = new ArrayList<>();
    private List<ResultColumn> columns = List.of();
    private int[] widths = {};
    private boolean isHolding = true;

    public TablePrinter(PrintStream out) {
        this.out = out;
    }

    @Override
    public void columns(List<ResultColumn> all) {
        columns = all;
        widths = new int[all.size()];
        if (!isPlan()) {
            hold(all.stream().map(ResultColumn::name).toList());
        }
    }

    private boolean isPlan() {
        return !columns.isEmpty() && columns.getLast().name().equals(PLAN);
    }

    @Override
    public boolean row(List<@Nullable Object> cells) {
        if (isPlan()) {
            out.println(cells.getLast());
            return true;
        }
        List<String> row = cells.stream().map(TablePrinter::cell).toList();
        if (isHolding) {
            hold(row);
        } else {
            print(row);
        }
        if (isHolding && held.size() > ROWS_HELD_MAX) {
            end();
        }
        return !out.checkError();
    }

    private static String cell(@Nullable Object cell) {
        return cell == null ? NULL : Text.of(cell);
    }

    private void hold(List<String> row) {
        for (int i = 0; i < widths.length; i++) {
            widths[i] = Math.max(widths[i], row.get(i).length());
        }
        held.add(row);
    }

    @Override
    public void end() {
        isHolding = false;
        held.forEach(this::print);
        held.clear();
    }

    private void print(List<String> row) {
        var line = new StringBuilder();
        for (int i = 0; i < widths.length; i++) {
            String cell = row.get(i);
            int blanks = Math.max(0, widths[i] - cell.length());
            if (columns.get(i).isNumber()) {
                line.repeat(' ', blanks).append(cell);
            } else {
                line.append(cell).repeat(' ', i == widths.length - 1 ? 0 : blanks);
            }
            line.append(i == widths.length - 1 ? "" : "  ");
        }
        out.println(line);
    }
}
