package io.taffrail.standalone;

import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** What `taffrail up --help` names, for tests of pages. */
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
