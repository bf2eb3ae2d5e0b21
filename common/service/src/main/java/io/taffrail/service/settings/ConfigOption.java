package io.taffrail.service.settings;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The option {@code --config FILE} of a service, whose other arguments are Spring's.
 *
 * @param file null when it is not given
 */
public record ConfigOption(@Nullable Path file, List<String> others) {

    public static final String NAME = "--config";

    /**
     * @throws IllegalArgumentException when no file follows
     */
    public static ConfigOption in(String... arguments) {
        Path file = null;
        var others = new ArrayList<String>();
        for (int i = 0; i < arguments.length; i++) {
            String word = arguments[i];
            if (word.startsWith(NAME + "=")) {
                file = Path.of(word.substring(NAME.length() + 1));
            } else if (!word.equals(NAME)) {
                others.add(word);
            } else if (i + 1 < arguments.length) {
                file = Path.of(arguments[++i]);
            } else {
                throw new IllegalArgumentException(NAME + " requires a file name");
            }
        }
        return new ConfigOption(file, List.copyOf(others));
    }
}
