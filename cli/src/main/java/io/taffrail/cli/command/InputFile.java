package io.taffrail.cli.command;

import io.taffrail.text.TextDecoder;
import io.taffrail.text.TextFile;
import java.io.InputStream;
import java.nio.file.Path;

/** A file argument, where {@code -} means standard input. */
public final class InputFile {
    public static final String STANDARD_INPUT = "-";

    private InputFile() {}

    /**
     * @param remedy the sentence that follows the message if the file does not exist
     */
    public static String read(String file, String remedy) {
        return file.equals(STANDARD_INPUT) ? standardInput() : TextFile.read(Path.of(file), remedy);
    }

    /** All of standard input, as text. */
    public static String standardInput() {
        return TextFile.read(System.in, name(STANDARD_INPUT));
    }

    /** The file's bytes, without decoding. */
    public static InputStream open(String file, String remedy) {
        return file.equals(STANDARD_INPUT) ? System.in : TextFile.open(Path.of(file), remedy);
    }

    /** The decoder for a command that has {@code --encoding}. */
    public static TextDecoder decoder(String file) {
        return new TextDecoder(name(file), "--encoding %s");
    }

    /** The file's name in a message. */
    public static String name(String file) {
        return file.equals(STANDARD_INPUT) ? "standard input" : file;
    }
}
