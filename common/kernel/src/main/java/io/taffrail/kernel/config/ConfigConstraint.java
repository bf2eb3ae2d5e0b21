package io.taffrail.kernel.config;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** A constraint on a setting's value, in addition to its type. */
public sealed interface ConfigConstraint {

    /** Any value of the type. */
    record Any() implements ConfigConstraint {}

    /** A number from {@code min} to {@code max}, inclusive. */
    record Range(double min, double max) implements ConfigConstraint {}

    /** One of these values. Each element of a list must be one of them. */
    record OneOf(List<String> allowed) implements ConfigConstraint {
        public OneOf {
            allowed = List.copyOf(allowed);
        }
    }

    /** A possibly empty list whose elements are among these values. */
    record AnyOf(List<String> allowed) implements ConfigConstraint {
        public AnyOf {
            allowed = List.copyOf(allowed);
        }
    }

    /** The only supported value, and the reason. */
    record Only(String value, String why) implements ConfigConstraint {}

    /** Pairs of a partition and a broker, or all; see {@link ThrottledReplicas}. */
    record Replicas() implements ConfigConstraint {}

    /** Pairs of a group and a number of milliseconds. */
    record GroupDurations() implements ConfigConstraint {}

    static ConfigConstraint any() {
        return new Any();
    }

    static ConfigConstraint atLeast(double min) {
        return new Range(min, Double.MAX_VALUE);
    }

    static ConfigConstraint between(double min, double max) {
        return new Range(min, max);
    }

    static ConfigConstraint oneOf(String... allowed) {
        return new OneOf(List.of(allowed));
    }

    static ConfigConstraint anyOf(String... allowed) {
        return new AnyOf(List.of(allowed));
    }

    static ConfigConstraint only(String value, String why) {
        return new Only(value, why);
    }

    static ConfigConstraint replicas() {
        return new Replicas();
    }

    /** The violation, without the setting's name; empty if the value is valid. */
    default Optional<String> violation(ConfigType type, String value) {
        return switch (this) {
            case Any _ -> Optional.empty();
            case Replicas _ -> ThrottledReplicas.violation(value);
            case GroupDurations _ -> AlertConfigs.violation(value);
            case Range range -> outside(range, Double.parseDouble(value));
            case OneOf words -> unknownWord(words.allowed(), type, value);
            case AnyOf words ->
                    value.isBlank() ? Optional.empty() : unknownWord(words.allowed(), type, value);
            case Only only ->
                    value.equals(only.value())
                            ? Optional.empty()
                            : Optional.of(
                                    "is not supported: leave it at %s (%s)"
                                            .formatted(only.value(), only.why()));
        };
    }

    private static Optional<String> outside(Range range, double value) {
        if (value < range.min()) {
            return Optional.of("is below the minimum of %s".formatted(plain(range.min())));
        }
        if (value > range.max()) {
            return Optional.of("is above the maximum of %s".formatted(plain(range.max())));
        }
        return Optional.empty();
    }

    private static Optional<String> unknownWord(
            List<String> allowed, ConfigType type, String value) {
        List<String> given =
                type == ConfigType.LIST
                        ? Arrays.stream(value.split(",")).map(String::strip).toList()
                        : List.of(value);
        return allowed.containsAll(given)
                ? Optional.empty()
                : Optional.of("is not one of " + String.join(", ", allowed));
    }

    private static String plain(double limit) {
        return limit == Math.rint(limit) ? Long.toString((long) limit) : Double.toString(limit);
    }
}
