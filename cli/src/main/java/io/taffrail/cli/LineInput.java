package io.taffrail.cli;

import io.taffrail.text.TextFile;
import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import me.tongfei.progressbar.ProgressBar;
import me.tongfei.progressbar.ProgressBarBuilder;
import me.tongfei.progressbar.ProgressBarStyle;
import org.jspecify.annotations.Nullable;

/**
 * The lines that {@code produce} sends. A blank line is a record only in plain text: it is skipped
 * where it cannot be a record, and in NDJSON, which starts with a JSON object.
 */
final class LineInput {
    private final Predicate<String> canBeRecord;
    private final BiConsumer<String, String> sink;

    /**
     * Blank lines are held here until the first non-blank line shows whether the text is NDJSON.
     */
    private final List<Runnable> leadingBlanks = new ArrayList<>();

    private @Nullable Boolean isJson;
    private boolean hasWarned;

    /**
     * @param canBeRecord tests a blank line
     * @param sink receives a line and its location for error messages
     */
    LineInput(Predicate<String> canBeRecord, BiConsumer<String, String> sink) {
        this.canBeRecord = canBeRecord;
        this.sink = sink;
    }

    void read(Reader text) throws IOException {
        var lines = new TextLines(text);
        boolean isTerminal = System.console() != null && System.console().isTerminal();
        try (ProgressBar progress = isTerminal ? progress() : null) {
            for (String line = lines.next(); line != null; line = lines.next()) {
                accept(line, "line " + lines.number());
                if (progress != null) {
                    progress.step();
                }
            }
        }
        leadingBlanks.forEach(Runnable::run);
    }

    private void accept(String line, String place) {
        if (!line.isBlank()) {
            if (isJson == null) {
                isJson = line.matches("(?s)\\s*\\{\\s*[\"}].*");
                if (!isJson) {
                    leadingBlanks.forEach(Runnable::run);
                }
                leadingBlanks.clear();
            }
            if (!hasWarned && isPartOfJson(line.strip())) {
                hasWarned = true;
                TextFile.warn(
                        "The JSON on %s is incomplete, but each line is sent as one record. Use `jq -c` to put each value on one line, or @FILE to send a whole file."
                                .formatted(place));
            }
            sink.accept(line, place);
        } else if (canBeRecord.test(line)) {
            if (isJson == null) {
                leadingBlanks.add(() -> sink.accept(line, place));
            } else if (!isJson) {
                sink.accept(line, place);
            }
        }
    }

    /** Recognizes indented JSON and the elements of an array without parsing every line. */
    private static boolean isPartOfJson(String line) {
        return line.equals("{")
                || line.equals("[")
                || (line.startsWith("{\"")
                        && !line.endsWith("}")
                        && line.chars().map(c -> c == '{' ? 1 : c == '}' ? -1 : 0).sum() > 0);
    }

    private static ProgressBar progress() {
        return new ProgressBarBuilder()
                .setTaskName("produce")
                .setInitialMax(-1)
                .setStyle(ProgressBarStyle.ASCII)
                .showSpeed()
                .build();
    }
}
