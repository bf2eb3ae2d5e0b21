package io.taffrail.schema;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a subject, a context or the whole registry. A null setting is inherited from the
 * enclosing scope.
 * @param compatibility the rule for new versions
 * @param normalize whether schemas are normalized before they are compared and stored
 * @param alias the subject that this name resolves to
 * @param further the other settings, as JSON by name
 */
public record SubjectConfig(
        @Nullable Compatibility compatibility,
        @Nullable Boolean normalize,
        @Nullable String alias,
        Map<String, String> further) {

    public static final SubjectConfig NOTHING = new SubjectConfig(null, null, null, Map.of());

    public SubjectConfig {
        further = Map.copyOf(further);
    }

    /** Returns a copy with the compatibility level. */
    public SubjectConfig with(@Nullable Compatibility level) {
        return new SubjectConfig(level, normalize, alias, further);
    }
}
