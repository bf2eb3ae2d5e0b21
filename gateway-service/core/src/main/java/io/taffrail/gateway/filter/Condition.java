package io.taffrail.gateway.filter;

import java.util.List;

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

    /** The value is JSON, and has an element at the pointer that equals none of the operands. */
    record ValueNotIn(JsonPointer pointer, List<String> operands) implements Condition {}

    /**
     * At least one must match. They have one type: the values of a list, or the readings of an
     * operand.
     */
    record AnyOf(List<Condition> alternatives) implements Condition {}

    /** The key, the value or a header contains this text, ignoring case. */
    record HasText(String text) implements Condition {}
}
