package io.taffrail.cli.setup;

import java.util.List;

/**
 * A field of the set-up file. The parser and the schema for editors are both derived from these.
 *
 * @param choices the valid values, in any case; empty if any text is valid
 */
record Field(String name, Type type, String description, List<String> choices) {

    enum Type {
        /** Required text. Even {@code null} is a name. */
        NAME,
        TEXT,
        /** Text, or null for the default. */
        OPTION,
        /** One text or a list. */
        TEXTS,
        COUNT,
        NUMBER,
        FLAG,
        /** Names with texts, or with null for the default. */
        SETTINGS,
        /** Names with secret texts. */
        HEADERS,
        /** A list of objects with the fields in {@link Field#OF_REFERENCE}. */
        REFERENCES
    }

    static final List<Field> OF_REFERENCE =
            List.of(
                    of("name", Type.NAME, "The name by which the schema refers to it."),
                    of("subject", Type.NAME, "Its subject."),
                    of(
                            "version",
                            Type.COUNT,
                            "If the file has the subject, the number of its schema there. By default, the last."));

    static Field of(String name, Type type, String description, String... choices) {
        return new Field(name, type, description, List.of(choices));
    }
}
