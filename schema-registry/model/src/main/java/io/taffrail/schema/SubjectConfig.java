package io.taffrail.schema;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a subject, a context or the whole registry; what is null is as in the next wider
 * one.
 *
 * @param compatibility the rule for new versions
 * @param normalize whether schemas are normalized before they are compared and stored
 * @param alias the subject that is meant where this one is named
 * @param further the other settings, as JSON by their names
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

    /** The same with that level. */
    public SubjectConfig with(@Nullable Compatibility level) {
        return new SubjectConfig(level, normalize, alias, further);
    }
}
