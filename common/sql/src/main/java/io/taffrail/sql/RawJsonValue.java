package io.taffrail.sql;

import com.fasterxml.jackson.annotation.JsonRawValue;
import com.fasterxml.jackson.annotation.JsonValue;

/** A raw JSON value. It is written unchanged, so its numbers keep all their digits. */
public record RawJsonValue(String text) {

    @JsonValue
    @JsonRawValue
    @Override
    public String text() {
        return text;
    }

    @Override
    public String toString() {
        return text;
    }
}
