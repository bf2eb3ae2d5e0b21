package io.taffrail.schema;

/**
 * A schema that another one uses.
 *
 * @param name how the other schema names it: a type in Avro, a file in Protobuf, an address in JSON
 *     Schema
 * @param subject under which it is registered
 * @param version of that subject; -1 in a request for the latest
 * @param pin how the version is known
 */
public record Reference(String name, String subject, int version, Pin pin) {

    /** Earlier releases stored the version -1, which stays because it is part of the GUID. */
    public enum Pin {
        /** It is stored as the version. */
        NONE,
        /** From the order of the log, which compaction can change. */
        INFERRED,
        /** It is stored beside the -1. */
        RECORDED
    }

    public Reference(String name, String subject, int version) {
        this(name, subject, version, Pin.NONE);
    }

    public boolean isPinned() {
        return version > 0;
    }

    /** The version that is stored, and that is part of the GUID. */
    int storedVersion() {
        return pin == Pin.NONE ? version : -1;
    }

    /** The full name of its subject, in a schema of that subject. */
    public String subjectFrom(String user) {
        return Subject.within(Subject.parse(user).context(), subject).text();
    }
}
