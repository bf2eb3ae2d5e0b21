package io.taffrail.cli.registry;

import io.taffrail.cli.command.CommandFailure;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import tools.jackson.core.JacksonException;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.core.util.Separators;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;

/** The text of a schema: in files as people save them, and laid out for people to read. */
final class SchemaText {

    private static final String STANDARD_INPUT = "-";
    private static final String MARK = "\uFEFF";

    /** Keeps numbers as they are written. */
    private static final JsonMapper EXACT =
            JsonMapper.builder()
                    .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                    .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
                    .build();

    private static final DefaultPrettyPrinter LAYOUT =
            new DefaultPrettyPrinter(
                            Separators.createDefaultInstance()
                                    .withObjectNameValueSpacing(Separators.Spacing.AFTER)
                                    .withObjectEmptySeparator("")
                                    .withArrayEmptySeparator(""))
                    .withObjectIndenter(new DefaultIndenter("  ", "\n"))
                    .withArrayIndenter(new DefaultIndenter("  ", "\n"));

    private SchemaText() {}

    /**
     * @param file its name, or {@code -} for standard input
     * @throws CommandFailure when there is none, or it is no text
     */
    static String read(String file) throws IOException {
        byte[] bytes;
        if (file.equals(STANDARD_INPUT)) {
            bytes = System.in.readAllBytes();
        } else {
            Path path = Path.of(file);
            if (Files.isDirectory(path)) {
                throw new CommandFailure(file + " is a directory. Specify the schema file.");
            }
            if (!Files.exists(path)) {
                throw new CommandFailure(
                        "File "
                                + file
                                + " does not exist. Specify a schema file, or - for standard input.");
            }
            bytes = Files.readAllBytes(path);
        }
        String text = decode(file, bytes);
        if (text.isBlank()) {
            throw new CommandFailure(
                    (file.equals(STANDARD_INPUT) ? "Standard input" : file)
                            + " is empty. Expected a schema.");
        }
        return text;
    }

    /** Without the mark, the line ends and the blanks that editors add. */
    static String decode(String file, byte[] bytes) {
        Charset charset =
                begins(bytes, 0xFF, 0xFE)
                        ? StandardCharsets.UTF_16LE
                        : begins(bytes, 0xFE, 0xFF)
                                ? StandardCharsets.UTF_16BE
                                : StandardCharsets.UTF_8;
        try {
            String text = charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
            return (text.startsWith(MARK) ? text.substring(MARK.length()) : text)
                    .replace("\r\n", "\n")
                    .stripTrailing();
        } catch (CharacterCodingException e) {
            throw new CommandFailure(
                    file
                            + " is not valid "
                            + charset
                            + ". Convert it, for example with `iconv -f latin1 -t utf-8`.");
        }
    }

    private static boolean begins(byte[] bytes, int first, int second) {
        return bytes.length >= 2 && bytes[0] == (byte) first && bytes[1] == (byte) second;
    }

    /** JSON over as many lines as it takes; Protobuf is written for people already. */
    static String readable(String text) {
        try {
            return EXACT.writer().with(LAYOUT).writeValueAsString(EXACT.readTree(text));
        } catch (JacksonException e) {
            return text.stripTrailing();
        }
    }
}
