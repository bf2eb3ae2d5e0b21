package io.taffrail.protocol.wire;

/** Requests the current cluster metadata, including credentials, for a backup. */
public record ExportMetadataRequest() implements FieldMessage {}
