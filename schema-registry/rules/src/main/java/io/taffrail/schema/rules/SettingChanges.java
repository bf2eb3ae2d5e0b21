package io.taffrail.schema.rules;

import io.taffrail.schema.Mode;
import io.taffrail.schema.RegistryEntry;
import io.taffrail.schema.RegistryEntry.ConfigWritten;
import io.taffrail.schema.RegistryEntry.ModeWritten;
import io.taffrail.schema.RegistryEntry.SubjectCleared;
import io.taffrail.schema.RegistryImage;
import io.taffrail.schema.SubjectConfig;
import io.taffrail.schema.rules.Change.Decision;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Changes settings and modes, of a subject, a context, or the whole registry (null). */
public final class SettingChanges {

    private SettingChanges() {}

    /** What is null in the new settings stays as it is. */
    public static Change<SubjectConfig> config(@Nullable String subject, SubjectConfig wanted) {
        return (image, _) -> {
            Deletions.requireWritable(image, subject);
            SubjectConfig known = image.config(subject);
            SubjectConfig next = known == null ? wanted : merged(known, wanted);
            return new Decision<>(
                    next.equals(known) ? List.of() : List.of(new ConfigWritten(subject, next)),
                    next);
        };
    }

    private static SubjectConfig merged(SubjectConfig known, SubjectConfig wanted) {
        var further = new TreeMap<>(known.further());
        further.putAll(wanted.further());
        return new SubjectConfig(
                wanted.compatibility() == null ? known.compatibility() : wanted.compatibility(),
                wanted.normalize() == null ? known.normalize() : wanted.normalize(),
                wanted.alias() == null ? known.alias() : wanted.alias(),
                further);
    }

    /** Answers with the settings that were there. */
    public static Change<SubjectConfig> withoutConfig(@Nullable String subject) {
        return (image, _) -> {
            Deletions.requireWritable(image, subject);
            SubjectConfig known = Scope.ownConfig(image, subject);
            if (known == null) {
                throw Refusal.unknownSubject(String.valueOf(subject));
            }
            return new Decision<>(
                    image.config(subject) == null
                            ? List.of()
                            : List.of(new ConfigWritten(subject, null)),
                    known);
        };
    }

    /**
     * @param isForced whether to import beside schemas that are there
     */
    public static Change<Mode> mode(@Nullable String subject, Mode wanted, boolean isForced) {
        return (image, _) -> {
            List<RegistryEntry> entries = new ArrayList<>();
            boolean beginsImport = wanted == Mode.IMPORT && Scope.mode(image, subject) != wanted;
            if (beginsImport && !isForced) {
                if (image.hasAnySubject(subject)) {
                    throw Refusal.notPermitted(
                            "Cannot import since found existing subjects: delete them, or add"
                                    + " force=true");
                }
                entries.add(new SubjectCleared(subject));
            }
            if (image.mode(subject) != wanted) {
                entries.add(new ModeWritten(subject, wanted));
            }
            return new Decision<>(entries, wanted);
        };
    }

    /** Answers with the mode that was there. */
    public static Change<Mode> withoutMode(@Nullable String subject) {
        return (RegistryImage image, long _) -> {
            Mode known = image.mode(subject);
            if (known == null) {
                if (subject != null) {
                    throw Refusal.unknownSubject(subject);
                }
                return new Decision<>(List.of(), Scope.DEFAULT_MODE);
            }
            return new Decision<>(List.of(new ModeWritten(subject, null)), known);
        };
    }
}
