package io.taffrail.sql;

/** The parts of its records that a scan uses. A reader need not decode or supply the others. */
public record RecordParts(boolean hasKey, boolean hasValue) {

    /** For the sample that determines the columns. */
    public static final RecordParts VALUE = new RecordParts(false, true);
}
