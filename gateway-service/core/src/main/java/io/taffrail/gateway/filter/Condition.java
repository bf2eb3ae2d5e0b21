package io.taffrail.gateway.filter;

/** One thing that must hold of a record. Equal conditions are equal objects. */
public sealed interface Condition {

    /** The key is exactly this text, or this whole number. */
    record KeyIs(String key) implements Condition {}

    /** The key is exactly this text, and not a number that is spelled the same. */
    record KeyIsText(String key) implements Condition {}

    /** The key begins with this text. */
    record KeyStartsWith(String prefix) implements Condition {}

    /** Some header of this name has this text. */
    record HeaderIs(String name, String value) implements Condition {}

    /** The value is JSON, and what stands at the pointer compares so with the operand. */
    record ValueAt(JsonPointer pointer, Operator operator, String operand) implements Condition {}

    /** The operand as it is written, or without the quotes, spaces or second = around it. */
    record Either(Condition literal, Condition meant) implements Condition {}

    /** This text stands in the key, the value or a header, whatever the case of its letters. */
    record HasText(String text) implements Condition {}
}
