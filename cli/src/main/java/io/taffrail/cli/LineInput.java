package io.taffrail.cli;

import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.Terminal;
import io.taffrail.text.JsonScanner;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import me.tongfei.progressbar.ProgressBar;
import me.tongfei.progressbar.ProgressBarBuilder;
import me.tongfei.progressbar.ProgressBarStyle;
import org.jspecify.annotations.Nullable;

/**
 * The lines that {@code produce} sends. If the first line other than a comment starts like JSON,
 * every line must be JSON. A blank line is a record only in plain text, where it can be one.
 */
final class LineInput {
    /** An object, or an array of objects, arrays or strings. A log line may be {@code [INFO] x}. */
    private static final Pattern JSON_START =
            Pattern.compile("\\s*+(\\{\\s*+([\"}]|$)|\\[\\s*+([\\[{\"]|$))");

    private static final Pattern COMMENT = Pattern.compile("\\s*+(#|//|``)");

    /** Comments that are longer in total are text, so that no more of them are held back. */
    private static final int COMMENT_CHARS_MAX = 4_096;

    private final Predicate<String> canBeRecord;
    private final UnaryOperator<String> valueOf;
    private final BiConsumer<String, String> sink;

    /** Blank lines and comments wait here for the line that shows whether the text is JSON. */
    private final List<Runnable> held = new ArrayList<>();

    private long heldChars;
    private boolean isChecked;
    private @Nullable Boolean isJson;

    /**
     * @param isText whether the user has declared the lines to be plain text
     * @param canBeRecord tests a blank line
     * @param valueOf returns a line without its key
     * @param sink receives a line and its location for error messages
     */
    LineInput(
            boolean isText,
            Predicate<String> canBeRecord,
            UnaryOperator<String> valueOf,
            BiConsumer<String, String> sink) {
        this.isJson = isText ? Boolean.FALSE : null;
        this.canBeRecord = canBeRecord;
        this.valueOf = valueOf;
        this.sink = sink;
    }

    /**
     * @param checkedLines how many lines an earlier pass over the same text has found valid
     * @return the number of lines
     */
    long read(TextLines lines, long checkedLines) throws IOException {
        try (ProgressBar progress = Terminal.isInteractive() ? progress() : null) {
            for (String line = lines.next(); line != null; line = lines.next()) {
                isChecked = lines.number() <= checkedLines;
                accept(line, "line " + lines.number());
                if (progress != null) {
                    progress.step();
                }
            }
        }
        held.forEach(Runnable::run);
        return lines.number();
    }

    private void accept(String line, String place) {
        if (isJson == null) {
            heldChars += line.length();
            if (line.isBlank()
                    || (COMMENT.matcher(line).lookingAt() && heldChars < COMMENT_CHARS_MAX)) {
                held.add(() -> send(line, place));
                return;
            }
            isJson = JSON_START.matcher(valueOf.apply(line)).lookingAt();
            held.forEach(Runnable::run);
            held.clear();
        }
        send(line, place);
    }

    private void send(String line, String place) {
        if (!Boolean.TRUE.equals(isJson)) {
            if (!line.isBlank() || canBeRecord.test(line)) {
                sink.accept(line, place);
            }
        } else if (!line.isBlank()) {
            if (!isChecked) {
                requireJson(valueOf.apply(line), place);
            }
            sink.accept(line, place);
        }
    }

    private static void requireJson(String value, String place) {
        if (isValid(value)) {
            return;
        }
        throw new CommandFailure(
                isUnclosed(value)
                        ? "The JSON on %s is incomplete, and each line is one record. Use `jq -c` to put each value on one line, the argument @- to send all input as one record, or --text to send each line as it is."
                                .formatted(place)
                        : "The input starts as JSON, but %s is not valid JSON. Correct or remove it, or add --text to send each line as it is."
                                .formatted(place));
    }

    private static boolean isValid(String value) {
        byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
        return JsonScanner.isJson(bytes, 0, bytes.length)
                || JsonScanner.skipSpace(bytes, 0, bytes.length) == bytes.length
                // It is too deep to check.
                || Nesting.of(value).depthMax() > JsonScanner.DEPTH_MAX;
    }

    /** Whether the line starts a JSON value that continues on the next line. */
    private static boolean isUnclosed(String line) {
        return JSON_START.matcher(line).lookingAt() && !Nesting.of(line).isClosed();
    }

    /** The brackets of a line's first value. */
    private record Nesting(int depthMax, boolean isClosed) {

        static Nesting of(String line) {
            int depth = 0;
            int depthMax = 0;
            boolean isInString = false;
            boolean isEscaped = false;
            for (int i = 0; i < line.length(); i++) {
                char each = line.charAt(i);
                if (each == '"' && !isEscaped) {
                    isInString = !isInString;
                } else if (!isInString && (each == '{' || each == '[')) {
                    depthMax = Math.max(depthMax, ++depth);
                } else if (!isInString && (each == '}' || each == ']') && --depth == 0) {
                    return new Nesting(depthMax, true);
                }
                isEscaped = each == '\\' && !isEscaped;
            }
            return new Nesting(depthMax, false);
        }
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
