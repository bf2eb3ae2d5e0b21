package io.taffrail.plan;

import java.util.regex.Pattern;

/**
 * A Kafka Connect worker creates a connector of any name, but its HTTP server then rejects some of
 * them in a path, so that the connector can be neither changed nor deleted.
 */
public final class ConnectorNames {

    private static final Pattern UNUSABLE = Pattern.compile("[/\\\\%\\p{Cc}]|^\\s|\\s$|^\\.{0,2}$");

    private ConnectorNames() {}

    public static boolean isUsable(String name) {
        return !UNUSABLE.matcher(name).find();
    }

    /**
     * @throws PlanException if a worker could not manage a connector of that name
     */
    public static void require(String name) {
        if (!isUsable(name)) {
            throw PlanException.invalid(
                    "A worker cannot manage a connector named '%s'. Use a name without /, \\, %%, control characters and surrounding spaces, which is not empty, . or ..",
                    name);
        }
    }
}
