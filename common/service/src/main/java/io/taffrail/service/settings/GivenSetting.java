package io.taffrail.service.settings;

/**
 * One setting and its source.
 *
 * @param source the file, environment variable or option
 * @param line the line in the file, from 1; 0 for other sources
 */
public record GivenSetting(String name, String value, String source, int line) {

    /** A setting that is not from a file. */
    public GivenSetting(String name, String value, String source) {
        this(name, value, source, 0);
    }

    /** The setting's location, for messages. */
    String location() {
        return line == 0 ? source : source + ", line " + line;
    }

    /** The startup error for an invalid setting. */
    IllegalArgumentException invalid(String why) {
        return new IllegalArgumentException(location() + ": " + why);
    }
}
