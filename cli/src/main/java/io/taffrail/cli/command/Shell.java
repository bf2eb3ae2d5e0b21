package io.taffrail.cli.command;

import java.util.regex.Pattern;

/** Quotes the commands that messages suggest, so that a copied command does what it shows. */
public final class Shell {

    private static final Pattern PLAIN = Pattern.compile("[\\w@%+:,./-][\\w@%+=:,./-]*");

    private Shell() {}

    /** Quotes one word for a POSIX shell. */
    public static String quote(Object word) {
        String text = word.toString();
        return PLAIN.matcher(text).matches() ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
