package io.taffrail.gateway.stream;

/** The delimiters around a record's JSON, so that a run of records can be sent as one piece. */
public enum Framing {
    /** The object and a comma: for an array. */
    ELEMENT,
    /** The object and a line feed: NDJSON. */
    LINE,
    /** A separate WebSocket text frame, whose object has {@code "type":"record"}. */
    FRAME,
    /** A server-sent event without its id. */
    EVENT,
    /** No JSON at all: the batches as they are stored, for a binary frame. */
    BATCHES
}
