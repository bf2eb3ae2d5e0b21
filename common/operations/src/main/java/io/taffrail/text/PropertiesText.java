package io.taffrail.text;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/**
 * Parses Java's properties format and keeps the line of each entry. {@link Properties} reports no
 * lines, so it is given one entry at a time. Values are trimmed, as Kafka trims them.
 */
public final class PropertiesText {
    /**
     * @param line where the entry starts, from 1
     * @param text the entry as written
     */
    public record Entry(String name, String value, int line, String text) {}

    private PropertiesText() {}

    /** The last value of each name. */
    public static Map<String, String> values(String source, String text) {
        Map<String, String> values = new LinkedHashMap<>();
        entries(source, text).forEach(entry -> values.put(entry.name(), entry.value()));
        return values;
    }

    /**
     * Warns about a quoted value, because this format has no quoting.
     *
     * @param source the file's name, for messages
     * @throws TextException for a malformed escape
     */
    public static List<Entry> entries(String source, String text) {
        List<String> lines = text.lines().toList();
        List<Entry> entries = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            int number = i + 1;
            var entry = new StringBuilder(lines.get(i));
            if (isComment(entry.toString().strip())) {
                continue;
            }
            while (isContinued(entry) && i + 1 < lines.size()) {
                entry.append('\n').append(lines.get(++i));
            }
            String written = entry.toString();
            load(source, number, written)
                    .forEach((name, value) ->
                            entries.add(
                                    new Entry(
                                            name.toString(),
                                            value.toString().strip(),
                                            number,
                                            written)));
        }
        entries.stream()
                .filter(entry -> entry.value().matches("\"[^\"]*\"|'[^']*'"))
                .forEach(entry ->
                        TextFile.warn(
                                "The quotes around the value of %s on line %d of %s are part of the value. Remove them if they are not meant to be."
                                        .formatted(entry.name(), entry.line(), source)));
        return entries;
    }

    private static boolean isComment(String line) {
        return line.isEmpty() || line.startsWith("#") || line.startsWith("!");
    }

    /** Whether the text ends with a backslash that is not itself escaped. */
    private static boolean isContinued(CharSequence text) {
        int backslashes = 0;
        while (backslashes < text.length()
                && text.charAt(text.length() - 1 - backslashes) == '\\') {
            backslashes++;
        }
        return backslashes % 2 == 1;
    }

    private static Properties load(String source, int line, String entry) {
        var properties = new Properties();
        try {
            properties.load(new StringReader(entry));
        } catch (IllegalArgumentException e) {
            throw new TextException(
                    "%s, line %d: \\u must be followed by four hex digits: write a backslash as \\\\"
                            .formatted(source, line));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return properties;
    }
}
