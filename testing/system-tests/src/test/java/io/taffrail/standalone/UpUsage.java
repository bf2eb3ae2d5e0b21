package io.taffrail.standalone;

import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The options that {@code taffrail up --help} lists, for tests of the documentation. */
public final class UpUsage {

    private static final Pattern OPTION = Pattern.compile("--[a-z-]+");

    private UpUsage() {}

    public static String[] options() {
        return OPTION.matcher(UpCommand.USAGE)
                .results()
                .map(MatchResult::group)
                .distinct()
                .toArray(String[]::new);
    }
}
