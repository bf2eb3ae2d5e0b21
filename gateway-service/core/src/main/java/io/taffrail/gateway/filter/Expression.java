package io.taffrail.gateway.filter;

import org.jspecify.annotations.Nullable;

/**
 * The text of a condition, split at its operator.
 *
 * @param name the text before the operator
 * @param operand the text after it
 */
record Expression(String name, Operator operator, String operand) {

    /**
     * Splits at the first {@code =}, including a preceding operator character, or at the first
     * {@code <} or {@code >} if there is no {@code =}. A field name may therefore contain these
     * characters if {@code =} follows. Returns null if the text has no operator.
     */
    static @Nullable Expression split(String text) {
        int equals = text.indexOf('=');
        if (equals >= 0) {
            Operator operator = equals == 0 ? Operator.EQUAL : before(text.charAt(equals - 1));
            int from = equals + 1 - operator.sign().length();
            return new Expression(text.substring(0, from), operator, text.substring(equals + 1));
        }
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '<' || c == '>') {
                Operator operator = c == '<' ? Operator.LESS : Operator.GREATER;
                return new Expression(text.substring(0, i), operator, text.substring(i + 1));
            }
        }
        return null;
    }

    private static Operator before(char sign) {
        return switch (sign) {
            case '!' -> Operator.NOT_EQUAL;
            case '>' -> Operator.GREATER_OR_EQUAL;
            case '<' -> Operator.LESS_OR_EQUAL;
            default -> Operator.EQUAL;
        };
    }

    Expression with(String otherName, Operator otherOperator) {
        return new Expression(otherName, otherOperator, operand);
    }

    /** A copy without spaces around the operator. */
    Expression stripped() {
        return new Expression(name.strip(), operator, operand.strip());
    }

    @Override
    public String toString() {
        return name + operator.sign() + operand;
    }
}
