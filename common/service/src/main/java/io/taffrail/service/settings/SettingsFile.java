package io.taffrail.service.settings;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/**
 * A properties file, as Kafka and Spring have them, with the line of each setting. Java's own
 * reader knows no lines, so it gets one setting at a time. The text is UTF-8, as editors save it.
 */
final class SettingsFile {

    /** How Latin-1 shows a byte order mark of UTF-8. */
    private static final String MARK = "\u00ef\u00bb\u00bf";

    /** What web pages have in place of some blanks. */
    private static final char HARD_BLANK = '\u00a0';

    private SettingsFile() {}

    /**
     * @throws IllegalArgumentException that names the file, and the line if there is one
     */
    static List<Given> read(Path file) {
        return parse(file.toString(), bytes(file));
    }

    private static byte[] bytes(Path file) {
        String why;
        try {
            if (!Files.isDirectory(file)) {
                return Files.readAllBytes(file);
            }
            why = "is a directory: specify a file";
        } catch (NoSuchFileException e) {
            why = "does not exist: check the path after --config";
        } catch (AccessDeniedException e) {
            why =
                    "cannot be read by user %s: change its owner or permissions"
                            .formatted(System.getProperty("user.name"));
        } catch (IOException e) {
            why = "cannot be read: " + e.getMessage();
        }
        throw new IllegalArgumentException("the settings file " + file + " " + why);
    }

    static List<Given> parse(String place, byte[] bytes) {
        // Each byte is a letter here, so that a comment in another encoding does no harm.
        List<String> lines = new String(bytes, StandardCharsets.ISO_8859_1).lines().toList();
        var settings = new ArrayList<Given>();
        for (int i = 0; i < lines.size(); i++) {
            int number = i + 1;
            String first = i == 0 ? withoutMark(lines.getFirst()) : lines.get(i);
            if (isComment(first)) {
                continue;
            }
            var text = new StringBuilder(first);
            while (goesOn(text) && i + 1 < lines.size()) {
                text.append('\n').append(lines.get(++i));
            }
            settings.add(setting(place, number, text.toString()));
        }
        return settings;
    }

    private static String withoutMark(String line) {
        return line.startsWith(MARK) ? line.substring(MARK.length()) : line;
    }

    private static boolean isComment(String line) {
        String text = line.strip();
        return text.isEmpty() || text.startsWith("#") || text.startsWith("!");
    }

    /**
     * Whether the setting continues on the next line: a backslash at the end that is not itself
     * escaped.
     */
    private static boolean goesOn(CharSequence text) {
        int backslashes = 0;
        while (backslashes < text.length()
                && text.charAt(text.length() - 1 - backslashes) == '\\') {
            backslashes++;
        }
        return backslashes % 2 == 1;
    }

    private static Given setting(String place, int number, String latin) {
        String where = place + ", line " + number + ": ";
        var properties = new Properties();
        String text;
        try {
            text =
                    StandardCharsets.UTF_8
                            .newDecoder()
                            .decode(ByteBuffer.wrap(latin.getBytes(StandardCharsets.ISO_8859_1)))
                            .toString()
                            .replace(HARD_BLANK, ' ');
            properties.load(new StringReader(text));
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException(
                    where + "invalid UTF-8: save the file in that encoding", e);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    where + "\\u must be followed by four hex digits: write a backslash as \\\\",
                    e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Map.Entry<Object, Object> setting = properties.entrySet().iterator().next();
        String name = setting.getKey().toString();
        String value = setting.getValue().toString().strip();
        boolean isSetting = !name.isEmpty() && (!value.isEmpty() || text.matches("(?s).*[=:].*"));
        if (!isSetting) {
            throw new IllegalArgumentException(
                    where + "'" + text.strip() + "' is not a setting: use name=value");
        }
        return new Given(name, value, place, number);
    }
}
