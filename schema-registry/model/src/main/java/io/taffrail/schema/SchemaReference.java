package io.taffrail.schema;

/**
 * A reference from one schema to another.
 *
 * @param name the name used by the referring schema: a type in Avro, a file in Protobuf, a URI in
 *     JSON Schema
 * @param subject the subject of the referenced schema
 * @param version its version; in a request, -1 means the latest
 * @param pin how the version was determined
 */
public record SchemaReference(String name, String subject, int version, Pin pin) {

    /** Earlier releases stored the version -1, which is kept because it is part of the GUID. */
    public enum Pin {
        /** The version itself is stored. */
        NONE,
        /** Inferred from the order of the log, which compaction can change. */
        INFERRED,
        /** The version is stored in addition to the -1. */
        RECORDED
    }

    public SchemaReference(String name, String subject, int version) {
        this(name, subject, version, Pin.NONE);
    }

    public boolean isPinned() {
        return version > 0;
    }

    /** The version that is stored, and that is part of the GUID. */
    int storedVersion() {
        return pin == Pin.NONE ? version : -1;
    }

    /**
     * The fully qualified name of the referenced subject, resolved against the referring subject.
     */
    public String subjectFrom(String user) {
        return Subject.within(Subject.parse(user).context(), subject).text();
    }
}
