package io.taffrail.kernel.runtime;

import io.taffrail.kernel.config.SettingsReview;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Determines the warnings about unused settings to log at startup. The services of one process
 * share their settings, so only the first service logs the warnings.
 */
public final class SettingsWarnings {

    private static final Set<String> REPORTED = ConcurrentHashMap.newKeySet();

    private SettingsWarnings() {}

    /** The warnings that have not yet been returned to any service of this process. */
    public static List<String> of(Map<String, String> properties) {
        return SettingsReview.of(properties).stream().filter(REPORTED::add).toList();
    }
}
