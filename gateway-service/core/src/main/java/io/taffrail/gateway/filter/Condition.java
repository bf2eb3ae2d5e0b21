package io.taffrail.gateway.filter;

/** A condition that a record must meet. Equal conditions are equal objects. */
public sealed interface Condition {

    /** The key is exactly this text, or this integer. */
    record KeyIs(String key) implements Condition {}

    /** The key is exactly this text. A binary number with the same digits does not match. */
    record KeyIsText(String key) implements Condition {}

    /** The key begins with this text. */
    record KeyStartsWith(String prefix) implements Condition {}

    /** A header with this name has this value. */
    record HeaderIs(String name, String value) implements Condition {}

    /**
     * The value is JSON, and the element at the pointer satisfies the comparison with the operand.
     */
    record ValueAt(JsonPointer pointer, Operator operator, String operand) implements Condition {}

    /**
     * Matches the operand either literally, or without its surrounding quotes, spaces or extra =.
     */
    record Either(Condition literal, Condition normalized) implements Condition {}

    /** The key, the value or a header contains this text, ignoring case. */
    record HasText(String text) implements Condition {}
}
