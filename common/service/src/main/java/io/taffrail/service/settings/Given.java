package io.taffrail.service.settings;

/**
 * One setting and its source.
 * @param place the file, environment variable or option
 * @param line the line in the file, from 1; 0 for other sources
 */
public record Given(String name, String value, String place, int line) {

    /** A setting that is not from a file. */
    public Given(String name, String value, String place) {
        this(name, value, place, 0);
    }

    /** The setting's location, for messages. */
    String where() {
        return line == 0 ? place : place + ", line " + line;
    }

    /** The startup error for an invalid setting. */
    IllegalArgumentException refused(String why) {
        return new IllegalArgumentException(where() + ": " + why);
    }
}
