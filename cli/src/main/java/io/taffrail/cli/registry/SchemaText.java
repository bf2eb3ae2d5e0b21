package io.taffrail.cli.registry;

import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.InputFile;
import tools.jackson.core.JacksonException;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.core.util.Separators;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;

/** Reads schema text from files, and formats it for display. */
final class SchemaText {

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
     * @throws CommandFailure if it is empty
     */
    static String read(String file) {
        String text = InputFile.read(file, "Specify a schema file, or - for standard input.");
        if (text.isBlank()) {
            throw new CommandFailure(
                    (file.equals(InputFile.STANDARD_INPUT) ? "Standard input" : file)
                            + " is empty. Expected a schema.");
        }
        return text.stripTrailing();
    }

    /** Indents JSON. Protobuf is returned as it is. */
    static String readable(String text) {
        try {
            return EXACT.writer().with(LAYOUT).writeValueAsString(EXACT.readTree(text));
        } catch (JacksonException e) {
            return text.stripTrailing();
        }
    }
}
