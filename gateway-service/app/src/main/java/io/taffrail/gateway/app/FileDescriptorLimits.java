package io.taffrail.gateway.app;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;

/**
 * The gateway's connection limits, as fractions of the process's file descriptor limit. The
 * remainder is for logs, which may be in the same process.
 *
 * @param filesMax the maximum number of open files and connections
 */
public record FileDescriptorLimits(long filesMax) {

    /**
     * The allowance for connections that are not WebSockets. A connection must be accepted before
     * it can be rejected with a reason.
     */
    private static final int OTHERS_MAX = 20_000;

    /** The limits for this process. */
    public static FileDescriptorLimits ofProcess() {
        return new FileDescriptorLimits(
                ManagementFactory.getOperatingSystemMXBean()
                                instanceof UnixOperatingSystemMXBean unix
                        ? unix.getMaxFileDescriptorCount()
                        : Integer.MAX_VALUE);
    }

    /** The maximum number of open WebSockets. */
    public int sockets() {
        return part(9);
    }

    /** The maximum number of open server-sent event and NDJSON streams. */
    public int streams() {
        return part(3);
    }

    /**
     * The maximum number of open connections. Additional ones wait in the accept queue without a
     * response.
     */
    public int connections(int socketsMax) {
        return (int) Math.min(part(13), (long) OTHERS_MAX + socketsMax);
    }

    private int part(int sixteenths) {
        return (int) Math.clamp(filesMax / 16 * sixteenths, 1, Integer.MAX_VALUE);
    }
}
