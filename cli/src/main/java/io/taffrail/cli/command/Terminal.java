package io.taffrail.cli.command;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;

/** Detects whether output goes to a terminal. */
public final class Terminal {

    private Terminal() {}

    /**
     * Whether standard error is a terminal. Java's console cannot tell, because standard output may
     * be redirected at the same time.
     */
    public static boolean isStandardError() {
        try {
            return new ProcessBuilder("test", "-t", "2")
                            .redirectError(Redirect.INHERIT)
                            .start()
                            .waitFor()
                    == 0;
        } catch (IOException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
