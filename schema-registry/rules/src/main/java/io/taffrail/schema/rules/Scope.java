package io.taffrail.schema.rules;

import io.taffrail.schema.Compatibility;
import io.taffrail.schema.Mode;
import io.taffrail.schema.RegistryImage;
import io.taffrail.schema.Subject;
import io.taffrail.schema.SubjectConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the settings of a subject. In order of precedence: its own, those of its context (or of
 * the registry, for the default context), the global ones, and the defaults.
 */
public final class Scope {

    public static final Compatibility DEFAULT_COMPATIBILITY = Compatibility.BACKWARD;
    public static final Mode DEFAULT_MODE = Mode.READWRITE;

    private static final String GLOBAL = new Subject(Subject.GLOBAL_CONTEXT, "").text();

    private Scope() {}

    /** Takes each setting from the narrowest scope that has it. */
    public static SubjectConfig config(RegistryImage image, @Nullable String subject) {
        Compatibility compatibility = null;
        Boolean normalize = null;
        String alias = null;
        var additional = new TreeMap<String, String>();
        for (SubjectConfig each : inPrecedenceOrder(subject, image::config)) {
            compatibility = compatibility == null ? each.compatibility() : compatibility;
            normalize = normalize == null ? each.normalize() : normalize;
            alias = alias == null ? each.alias() : alias;
            each.additional().forEach(additional::putIfAbsent);
        }
        return new SubjectConfig(
                compatibility == null ? DEFAULT_COMPATIBILITY : compatibility,
                normalize,
                alias,
                additional);
    }

    public static Mode mode(RegistryImage image, @Nullable String subject) {
        if (image.mode(null) == Mode.READONLY_OVERRIDE) {
            return Mode.READONLY_OVERRIDE;
        }
        List<Mode> modes = inPrecedenceOrder(subject, image::mode);
        return modes.isEmpty() ? DEFAULT_MODE : modes.getFirst();
    }

    /** The settings set directly on the registry, a context or a subject. */
    public static @Nullable SubjectConfig ownConfig(RegistryImage image, @Nullable String subject) {
        SubjectConfig own = image.config(subject);
        if (subject != null) {
            return own;
        }
        SubjectConfig known = own == null ? SubjectConfig.EMPTY : own;
        return known.compatibility() == null ? known.with(DEFAULT_COMPATIBILITY) : known;
    }

    /** The mode set directly on the registry, a context or a subject. */
    public static @Nullable Mode ownMode(RegistryImage image, @Nullable String subject) {
        if (image.mode(null) == Mode.READONLY_OVERRIDE) {
            return Mode.READONLY_OVERRIDE;
        }
        Mode own = image.mode(subject);
        return own == null && subject == null ? DEFAULT_MODE : own;
    }

    private static <T> List<T> inPrecedenceOrder(
            @Nullable String subject, Function<@Nullable String, @Nullable T> of) {
        List<T> found = new ArrayList<>();
        if (subject != null) {
            add(found, of.apply(subject));
        }
        Subject parsed = Subject.parse(subject == null ? "" : subject);
        add(
                found,
                of.apply(
                        parsed.isInDefaultContext()
                                ? null
                                : new Subject(parsed.context(), "").text()));
        add(found, of.apply(GLOBAL));
        return found;
    }

    private static <T> void add(List<T> found, @Nullable T value) {
        if (value != null) {
            found.add(value);
        }
    }
}
