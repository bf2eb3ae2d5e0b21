package io.taffrail.schema.rules;

import io.taffrail.schema.Mode;
import io.taffrail.schema.RegistryEntry;
import io.taffrail.schema.RegistryEntry.ConfigWritten;
import io.taffrail.schema.RegistryEntry.ModeWritten;
import io.taffrail.schema.RegistryImage;
import io.taffrail.schema.Subject;
import io.taffrail.schema.SubjectConfig;
import io.taffrail.schema.rules.RegistryChange.Decision;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Changes the settings and modes of a subject, a context, or the whole registry (null). */
public final class SettingChanges {

    private SettingChanges() {}

    /**
     * Settings that are null in the request are unchanged. An empty alias, or JSON null, removes a
     * setting.
     */
    public static RegistryChange<SubjectConfig> config(
            @Nullable String subject, SubjectConfig wanted) {
        return (image, _) -> {
            Deletions.requireWritable(image, subject);
            SubjectConfig known = image.config(subject);
            SubjectConfig next = merged(known == null ? SubjectConfig.EMPTY : known, wanted);
            return new Decision<>(
                    next.equals(known) ? List.of() : List.of(new ConfigWritten(subject, next)),
                    next);
        };
    }

    private static SubjectConfig merged(SubjectConfig known, SubjectConfig wanted) {
        var additional = new TreeMap<>(known.additional());
        additional.putAll(wanted.additional());
        additional.values().removeIf("null"::equals);
        String alias = wanted.alias() == null ? known.alias() : wanted.alias();
        return new SubjectConfig(
                wanted.compatibility() == null ? known.compatibility() : wanted.compatibility(),
                wanted.normalize() == null ? known.normalize() : wanted.normalize(),
                alias == null || alias.isEmpty() ? null : alias,
                additional);
    }

    /** Returns the previous settings. */
    public static RegistryChange<SubjectConfig> withoutConfig(@Nullable String subject) {
        return (image, _) -> {
            Deletions.requireWritable(image, subject);
            SubjectConfig known = Scope.ownConfig(image, subject);
            if (known == null) {
                throw RegistryException.unknownSubject(String.valueOf(subject));
            }
            return new Decision<>(
                    image.config(subject) == null
                            ? List.of()
                            : List.of(new ConfigWritten(subject, null)),
                    known);
        };
    }

    /**
     * @param isForced whether to allow an import although schemas already exist
     */
    public static RegistryChange<Mode> mode(
            @Nullable String subject, Mode wanted, boolean isForced) {
        return (image, _) -> {
            List<RegistryEntry> entries = new ArrayList<>();
            boolean beginsImport = wanted == Mode.IMPORT && Scope.mode(image, subject) != wanted;
            if (beginsImport && !isForced && image.hasAnySubject(subject)) {
                throw RegistryException.notPermitted(
                        "Cannot import since found existing subjects: delete them, or add"
                                + " force=true");
            }
            if (image.mode(subject) != wanted) {
                entries.add(new ModeWritten(subject, wanted));
            }
            return new Decision<>(entries, wanted);
        };
    }

    /** Returns the previous mode. */
    public static RegistryChange<Mode> withoutMode(@Nullable String subject) {
        return (RegistryImage image, long _) -> {
            Mode known = image.mode(subject);
            if (known == null) {
                if (subject != null) {
                    throw RegistryException.unknownSubject(subject);
                }
                return new Decision<>(List.of(), Scope.DEFAULT_MODE);
            }
            return new Decision<>(List.of(new ModeWritten(subject, null)), known);
        };
    }

    /** Removes the modes of a context and all its subjects. */
    public static RegistryChange<Mode> withoutModes(@Nullable String context) {
        return (image, _) -> {
            List<RegistryEntry> entries = new ArrayList<>();
            Mode known = image.mode(context);
            if (known != null) {
                entries.add(new ModeWritten(context, null));
            }
            image.subjectsWithMode(Subject.parse(context == null ? "" : context).context())
                    .forEach(subject -> entries.add(new ModeWritten(subject, null)));
            return new Decision<>(entries, known == null ? Scope.DEFAULT_MODE : known);
        };
    }
}
