package io.taffrail.cli.setup;

import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.Output;
import io.taffrail.plan.Effect;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Collectors;

/** Collects the errors of a file, so that one run reports them all. */
final class Problems {

    private static final int LISTED_MAX = 50;

    private record Problem(int line, String reason) {}

    private final String file;

    /** An anchor repeats its errors wherever it is used. */
    private final Set<Problem> found = new LinkedHashSet<>();

    Problems(String file) {
        this.file = file;
    }

    /**
     * @param line 0 if no line is the cause
     */
    void add(int line, String reason) {
        found.add(new Problem(line, reason));
    }

    /** In the form that editors and CI systems link to its line. */
    String located(int line, String reason) {
        return file
                + (line == 0 ? "" : ":" + line)
                + ": "
                + Output.printable(reason.replace('\n', ' '));
    }

    /**
     * @throws CommandFailure with all errors, if there are any
     */
    void requireNone() {
        if (found.isEmpty()) {
            return;
        }
        throw new CommandFailure(
                "Found %s, so nothing was changed.\n%s%s"
                        .formatted(
                                Effect.count(found.size(), "error"),
                                found.stream()
                                        .sorted(Comparator.comparingInt(Problem::line))
                                        .limit(LISTED_MAX)
                                        .map(each -> located(each.line(), each.reason()))
                                        .collect(Collectors.joining("\n")),
                                found.size() > LISTED_MAX
                                        ? "\nand " + (found.size() - LISTED_MAX) + " more"
                                        : ""));
    }
}
