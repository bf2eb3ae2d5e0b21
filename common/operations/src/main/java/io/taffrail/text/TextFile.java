package io.taffrail.text;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * Reads a whole text through {@link TextDecoder}, with {@code \n} for every line ending. Every
 * failure is a {@link TextException} that names the file.
 */
public final class TextFile {
    /** Stops a log or a device that was named by mistake before it exhausts the heap. */
    private static final int CHARS_MAX = 16 << 20;

    private TextFile() {}

    /**
     * @param remedy the sentence that follows the message if the file does not exist
     */
    public static String read(Path file, String remedy) {
        try (InputStream in = open(file, remedy)) {
            return read(in, file.toString());
        } catch (IOException e) {
            throw unreadable(file.toString(), e);
        }
    }

    /**
     * @param source the text's name, for messages
     */
    public static String read(InputStream in, String source) {
        var text = new StringBuilder();
        char[] part = new char[8192];
        try {
            var reader = new TextDecoder(source, null).reader(in, null);
            for (int count = reader.read(part); count >= 0; count = reader.read(part)) {
                if (text.append(part, 0, count).length() > CHARS_MAX) {
                    throw new TextException(
                            "The text of %s exceeds the limit of %d characters. Check that it is the right file."
                                    .formatted(source, CHARS_MAX));
                }
            }
        } catch (IOException e) {
            throw unreadable(source, e);
        }
        return text.toString().replace("\r\n", "\n").replace('\r', '\n');
    }

    /**
     * Opens a file or a pipe without decoding it.
     *
     * @param remedy the sentence that follows the message if the file does not exist
     */
    public static InputStream open(Path file, String remedy) {
        if (Files.isDirectory(file)) {
            throw new TextException(file + " is a directory. Specify a file.");
        }
        try {
            return Files.newInputStream(file);
        } catch (NoSuchFileException e) {
            throw new TextException("File " + file + " does not exist. " + remedy);
        } catch (AccessDeniedException e) {
            throw new TextException(
                    "File %s cannot be read by user %s. Change its owner or permissions."
                            .formatted(file, System.getProperty("user.name")));
        } catch (IOException e) {
            throw unreadable(file.toString(), e);
        }
    }

    /** Prints a warning to standard error, because settings are read before logging starts. */
    public static void warn(String warning) {
        System.err.println("taffrail: " + warning);
    }

    private static TextException unreadable(String source, IOException cause) {
        return new TextException(
                "Cannot read %s (%s). Check the path.".formatted(source, cause.getMessage()));
    }
}
