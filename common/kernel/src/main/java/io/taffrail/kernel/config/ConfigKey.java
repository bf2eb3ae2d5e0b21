package io.taffrail.kernel.config;

import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The definition of one setting.
 *
 * @param defaultValue the value if it is not set
 * @param documentation the description for users
 * @param brokerSynonyms the broker settings that provide a topic setting's default, in order of
 *     precedence; empty for broker settings
 * @param use whether it has an effect, and when it can be changed
 */
public record ConfigKey(
        String name,
        ConfigType type,
        String defaultValue,
        ConfigConstraint constraint,
        String documentation,
        List<Synonym> brokerSynonyms,
        ConfigUse use) {

    /** A setting that has an effect and can be changed dynamically. */
    public ConfigKey(
            String name,
            ConfigType type,
            String defaultValue,
            ConfigConstraint constraint,
            String documentation,
            List<Synonym> brokerSynonyms) {
        this(
                name,
                type,
                defaultValue,
                constraint,
                documentation,
                brokerSynonyms,
                ConfigUse.WHILE_RUNNING);
    }

    /**
     * Another setting that provides this one's value.
     *
     * @param factor converts the synonym's unit to this setting's: 60000 from minutes to
     *     milliseconds
     */
    public record Synonym(String name, long factor) {

        String convert(String value) {
            if (factor == 1) {
                return value;
            }
            long units = Long.parseLong(value.strip());
            // -1 means unlimited in every unit, and a value that overflows is effectively
            // unlimited.
            boolean fits = units <= Long.MAX_VALUE / factor;
            return Long.toString(units < 0 ? units : fits ? units * factor : Long.MAX_VALUE);
        }
    }

    public ConfigKey {
        brokerSynonyms = List.copyOf(brokerSynonyms);
    }

    /**
     * The value in the canonical form that all versions store: Kafka accepts {@code TRUE} and
     * {@code True} for {@code true}.
     */
    public String canonical(String value) {
        String text = value.strip();
        boolean isBoolean = text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false");
        return type == ConfigType.BOOLEAN && isBoolean ? text.toLowerCase(Locale.ROOT) : value;
    }

    /** Whether the value must be kept out of responses and logs. */
    public boolean isSecret() {
        return type == ConfigType.PASSWORD;
    }

    /** The rejection of that value, or empty if it is valid. */
    public Optional<Rejection> rejection(String value) {
        Optional<String> rejection =
                isOfType(value)
                        ? constraint.violation(type, value.strip())
                        : Optional.of("is not " + description());
        return rejection.map(text ->
                new Rejection(ErrorCode.INVALID_CONFIG, "%s %s %s".formatted(name, value, text)));
    }

    private boolean isOfType(String value) {
        String text = value.strip();
        try {
            return switch (type) {
                case BOOLEAN -> text.equals("true") || text.equals("false");
                case SHORT -> {
                    Short.parseShort(text);
                    yield true;
                }
                case INT -> {
                    Integer.parseInt(text);
                    yield true;
                }
                case LONG -> {
                    Long.parseLong(text);
                    yield true;
                }
                case DOUBLE -> Double.isFinite(Double.parseDouble(text));
                case STRING, PASSWORD, LIST -> true;
            };
        } catch (NumberFormatException e) {
            return false;
        }
    }

    private String description() {
        return switch (type) {
            case BOOLEAN -> "true or false";
            case SHORT -> "a 16-bit integer";
            case INT -> "a 32-bit integer";
            case LONG -> "an integer";
            case DOUBLE -> "a number";
            case STRING, PASSWORD, LIST -> "text";
        };
    }
}
