package io.taffrail.service.settings;

/**
 * One setting as its file, variable or option has it.
 *
 * @param place the file, the variable or the option
 * @param line in the file, from 1; 0 where there are no lines
 */
public record Given(String name, String value, String place, int line) {

    /** One that is not in a file. */
    public Given(String name, String value, String place) {
        this(name, value, place, 0);
    }

    /** Where to look for it. */
    String where() {
        return line == 0 ? place : place + ", line " + line;
    }

    /** The error of a start that cannot go on with this. */
    IllegalArgumentException refused(String why) {
        return new IllegalArgumentException(where() + ": " + why);
    }
}
