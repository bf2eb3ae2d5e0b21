package io.taffrail.cli.command;

import io.taffrail.kernel.runtime.Clock;

/** Reports progress on standard error: in place on a terminal, and otherwise every ten seconds. */
public final class StatusLine implements AutoCloseable {
    private static final String CLEARED_LINE = "\r\u001b[K";
    private static final int TERMINAL_CHARS_MAX = 79;
    private static final long LOG_MS = 10_000;

    private final boolean isTerminal = Terminal.isStandardError();
    private final Clock clock = Clock.system();
    private long loggedMs = clock.stopwatchMs();

    public void show(String text) {
        String line = Output.printable(text);
        if (isTerminal) {
            System.err.print(
                    CLEARED_LINE + line.substring(0, Math.min(line.length(), TERMINAL_CHARS_MAX)));
        } else if (clock.stopwatchMs() - loggedMs >= LOG_MS) {
            loggedMs = clock.stopwatchMs();
            System.err.println(line);
        }
    }

    @Override
    public void close() {
        System.err.print(isTerminal ? CLEARED_LINE : "");
    }
}
