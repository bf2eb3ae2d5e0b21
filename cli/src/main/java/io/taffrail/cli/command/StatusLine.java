package io.taffrail.cli.command;

/** Reports progress on standard error: in place on a terminal, and otherwise every ten seconds. */
public final class StatusLine implements AutoCloseable {
    private static final String CLEARED_LINE = "\r\u001b[K";
    private static final int TERMINAL_CHARS_MAX = 79;
    private static final long LOG_NS = 10_000_000_000L;

    private final boolean isTerminal = Terminal.isStandardError();
    private long loggedNs = System.nanoTime();

    public void show(String text) {
        String line = Output.printable(text);
        if (isTerminal) {
            System.err.print(
                    CLEARED_LINE + line.substring(0, Math.min(line.length(), TERMINAL_CHARS_MAX)));
        } else if (System.nanoTime() - loggedNs >= LOG_NS) {
            loggedNs = System.nanoTime();
            System.err.println(line);
        }
    }

    @Override
    public void close() {
        System.err.print(isTerminal ? CLEARED_LINE : "");
    }
}
