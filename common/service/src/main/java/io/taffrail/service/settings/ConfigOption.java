package io.taffrail.service.settings;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A service's {@code --config FILE} option. All other arguments are passed to Spring.
 *
 * @param file null if the option is absent
 */
public record ConfigOption(@Nullable Path file, List<String> others) {

    public static final String NAME = "--config";

    /**
     * @throws IllegalArgumentException if the option has no file name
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
