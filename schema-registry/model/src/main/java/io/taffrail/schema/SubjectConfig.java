package io.taffrail.schema;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a subject, a context or the whole registry. A null setting is inherited from the
 * enclosing scope.
 *
 * @param compatibility the rule for new versions
 * @param normalize whether schemas are normalized before they are compared and stored
 * @param alias the subject that this name resolves to
 * @param additional the other settings, as JSON by name
 */
public record SubjectConfig(
        @Nullable Compatibility compatibility,
        @Nullable Boolean normalize,
        @Nullable String alias,
        Map<String, String> additional) {

    public static final SubjectConfig EMPTY = new SubjectConfig(null, null, null, Map.of());

    public SubjectConfig {
        additional = Map.copyOf(additional);
    }

    /** Returns a copy with the compatibility level. */
    public SubjectConfig with(@Nullable Compatibility level) {
        return new SubjectConfig(level, normalize, alias, additional);
    }
}
