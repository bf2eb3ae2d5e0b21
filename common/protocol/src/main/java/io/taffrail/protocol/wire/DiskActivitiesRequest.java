package io.taffrail.protocol.wire;

/** Asks a broker what has used its disks. */
public record DiskActivitiesRequest() implements FieldMessage {}
