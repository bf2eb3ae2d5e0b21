package io.taffrail.service.start;

import io.taffrail.kernel.metadata.UnreadableMetadata;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.core.io.support.SpringFactoriesLoader;

/** Finds the actionable cause of a failed startup in a chain of exceptions. */
public final class StartFailure {

    /** H2's code for a database file that another process holds. */
    private static final int DATABASE_IN_USE = 90020;

    /** Spring's message for the HTTP port. */
    private static final Pattern TAKEN_PORT = Pattern.compile("Port (\\d+) is already in use");

    private static final Pattern QUOTED_FILE = Pattern.compile("\"([^\"]+)/[^/\"]+\"");

    private StartFailure() {}

    public static String reason(Throwable failure) {
        List<Throwable> causes = causes(failure);
        return causes.stream()
                .flatMap(each -> Optional.ofNullable(known(each)).stream())
                .findFirst()
                .or(() -> analysed(failure))
                .orElseGet(() -> innermost(causes));
    }

    /** Whether the failure is unexpected, so that a developer needs its stack trace. */
    public static boolean isBug(Throwable failure) {
        List<Throwable> causes = causes(failure);
        Throwable innermost = causes.getLast();
        boolean isExpected =
                innermost instanceof IllegalArgumentException
                        || innermost instanceof IllegalStateException
                        || innermost instanceof IOException
                        || innermost instanceof UncheckedIOException
                        || innermost instanceof SQLException;
        return !isExpected
                && causes.stream().allMatch(each -> known(each) == null)
                && analysed(failure).isEmpty();
    }

    private static List<Throwable> causes(Throwable failure) {
        List<Throwable> causes = new ArrayList<>();
        for (Throwable each = failure;
                each != null && !causes.contains(each);
                each = each.getCause()) {
            causes.add(each);
        }
        return causes;
    }

    private static @Nullable String known(Throwable cause) {
        String message = cause.getMessage() == null ? "" : cause.getMessage();
        if (cause instanceof SQLException sql && sql.getErrorCode() == DATABASE_IN_USE) {
            Matcher file = QUOTED_FILE.matcher(message);
            return (file.find() ? "the data in " + file.group(1) : "the database")
                    + " is in use by another process: stop that process, or give this node its own directory";
        }
        Matcher taken = TAKEN_PORT.matcher(message);
        if (taken.matches()) {
            return "port %s is in use: stop the process that uses it, or choose another with server.port"
                    .formatted(taken.group(1));
        }
        if (cause instanceof UnreadableMetadata) {
            return message;
        }
        if (cause instanceof BindException invalid) {
            return InvalidValue.of(invalid);
        }
        // This message names the address and the remedy, which its cause does not.
        return cause instanceof IOException && message.startsWith("cannot listen on")
                ? message
                : null;
    }

    /**
     * Spring's analysis of its own failures, such as settings of the wrong type or missing files.
     */
    private static Optional<String> analysed(Throwable failure) {
        List<FailureAnalyzer> analyzers =
                SpringFactoriesLoader.forDefaultResourceLocation(
                                StartFailure.class.getClassLoader())
                        // Some analyzers need an application context, and there is none.
                        .load(
                                FailureAnalyzer.class,
                                SpringFactoriesLoader.FailureHandler.handleMessage((_, _) -> {}));
        for (FailureAnalyzer each : analyzers) {
            FailureAnalysis analysis = each.analyze(failure);
            if (analysis != null) {
                String action = analysis.getAction();
                return Optional.of(
                        inOneLine(analysis.getDescription())
                                + (action == null ? "" : "\n  " + inOneLine(action)));
            }
        }
        return Optional.empty();
    }

    private static String inOneLine(String text) {
        return text.strip().replaceAll("\\s+", " ");
    }

    private static String innermost(List<Throwable> causes) {
        for (Throwable each : causes.reversed()) {
            String message = each.getMessage();
            if (message != null && !message.isBlank()) {
                boolean isSentence =
                        each.getClass().equals(IOException.class)
                                || each instanceof IllegalArgumentException
                                || each instanceof IllegalStateException;
                return isSentence
                        ? inOneLine(message)
                        : each.getClass().getSimpleName() + ": " + inOneLine(message);
            }
        }
        return causes.getLast().getClass().getSimpleName();
    }
}
