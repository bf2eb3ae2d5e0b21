package io.taffrail.systemtest;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.OutputStream;

/**
 * Tests replace System.out and System.err to capture a command's output, so nodes and clients in
 * their process must not log there. Programs that the tests start log to System.out.
 */
public final class UncapturedAppender extends ConsoleAppender<ILoggingEvent> {

    private static final OutputStream STANDARD_ERROR =
            new FileOutputStream(FileDescriptor.err) {
                @Override
                public void close() {
                    // Spring restarts the appender for each node.
                }
            };

    @Override
    public void setOutputStream(OutputStream console) {
        super.setOutputStream(System.getProperty("test.fork") == null ? console : STANDARD_ERROR);
    }
}
