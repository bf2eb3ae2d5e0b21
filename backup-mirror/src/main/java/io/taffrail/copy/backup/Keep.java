package io.taffrail.copy.backup;

/** The backups that do not expire: those within an age, and a number of the newest. */
public record Keep(long ageMs, int count) {

    public static Keep forMs(long ageMs) {
        return new Keep(ageMs, 1);
    }

    public static Keep newest(int count) {
        return new Keep(-1, count);
    }
}
