package io.taffrail.schema;

/**
 * A schema that another one uses.
 *
 * @param name how the other schema names it: a type in Avro, a file in Protobuf, an address in JSON
 *     Schema
 * @param subject under which it is registered
 * @param version of that subject; -1 in a request for the latest
 * @param isStoredAsLatest whether the stored reference has -1, and the image has pinned the version
 */
public record Reference(String name, String subject, int version, boolean isStoredAsLatest) {

    public Reference(String name, String subject, int version) {
        this(name, subject, version, false);
    }

    public boolean isPinned() {
        return version > 0;
    }

    /** The version that is stored, and that is part of the GUID. */
    int storedVersion() {
        return isStoredAsLatest ? -1 : version;
    }

    /** The full name of its subject, in a schema of that subject. */
    public String subjectFrom(String user) {
        return Subject.within(Subject.parse(user).context(), subject).text();
    }
}
