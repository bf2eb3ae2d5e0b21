package io.taffrail.copy.run;

/** How far the current phase has come. Workers update it, and any thread can read it. */
public final class Progress {

    /**
     * @param done in the unit of {@code total}: offsets or bytes
     * @param bytes the bytes of records that the phase has copied
     * @param obstacle what the phase is waiting for, or empty
     */
    public record Status(String phase, long done, long total, long bytes, String obstacle) {}

    private Status status = new Status("", 0, 0, 0, "");
    private String notice = "";

    public synchronized Status status() {
        return status;
    }

    /** Why work was last repeated, or empty. It outlasts the phases. */
    public synchronized String notice() {
        return notice;
    }

    public synchronized void announce(String newNotice) {
        notice = newNotice;
    }

    public synchronized void begin(String phase, long total) {
        status = new Status(phase, 0, total, 0, "");
    }

    /** Describes work without an end, and keeps counting its bytes. */
    public synchronized void describe(String phase) {
        status = new Status(phase, 0, 0, status.bytes, status.obstacle);
    }

    public synchronized void advance(long done, long bytes) {
        status =
                new Status(
                        status.phase, status.done + done, status.total, status.bytes + bytes, "");
    }

    public synchronized void waitFor(String obstacle) {
        status = new Status(status.phase, status.done, status.total, status.bytes, obstacle);
    }
}
