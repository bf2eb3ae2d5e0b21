package io.taffrail.schema.suggest;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The inferred type of a value, independent of the schema language. */
sealed interface ValueType {

    /** Only null was seen, or no value at all. */
    record Unknown() implements ValueType {}

    record Bool() implements ValueType {}

    /**
     * @param digits the digits required if 64 bits are not enough; otherwise 0
     */
    record Whole(int digits) implements ValueType {}

    /**
     * @param isTooLarge whether some values exceed the range of a double
     */
    record Fraction(boolean isTooLarge) implements ValueType {}

    /**
     * @param form the format of all values, or null for arbitrary text
     * @param fractionDigits the maximum number of fractional-second digits
     * @param offset the UTC offset of one of the times, or null if none has one
     */
    record Text(@Nullable TextForm form, int fractionDigits, @Nullable String offset)
            implements ValueType {

        static final Text ANY = new Text(null, 0, null);
    }

    record Items(Value value) implements ValueType {}

    /** A map: an object whose keys are data. */
    record Entries(Value value) implements ValueType {}

    /** An object whose keys are field names, in order of first appearance. */
    record Members(Map<String, Member> byName) implements ValueType {}

    /** A union of at least two kinds of values. */
    record Several(List<ValueType> types) implements ValueType {}

    record Value(ValueType type, boolean mayBeNull) {}

    record Member(Value value, boolean mayBeMissing) {}
}
