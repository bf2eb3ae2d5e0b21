package io.taffrail.schema.rules;

import io.taffrail.schema.Compatibility;
import io.taffrail.schema.DataContract;
import io.taffrail.schema.RegisteredSchema;
import io.taffrail.schema.RegistryImage;
import io.taffrail.schema.SchemaType;
import io.taffrail.schema.SubjectConfig;
import io.taffrail.schema.format.ParsedSchema;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Checks a schema's compatibility with earlier versions. */
public final class CompatibilityCheck {

    private final Parsing parsing;

    public CompatibilityCheck(Parsing parsing) {
        this.parsing = parsing;
    }

    /**
     * Returns the incompatibilities; empty if there are none.
     *
     * @param versions the earlier versions, oldest first; only those in its compatibility group are
     *     compared
     */
    public List<String> incompatibilities(
            RegistryImage image,
            ParsedSchema next,
            DataContract contract,
            List<RegisteredSchema> versions,
            SubjectConfig config) {
        Compatibility level =
                Objects.requireNonNullElse(config.compatibility(), Scope.DEFAULT_COMPATIBILITY);
        String group = contract.group(config);
        List<RegisteredSchema> before =
                versions.stream()
                        .filter(each -> Objects.equals(group, DataContract.of(each).group(config)))
                        .toList();

        if (level == Compatibility.NONE || before.isEmpty()) {
            return List.of();
        }
        List<RegisteredSchema> compared =
                level.isTransitive() ? before.reversed() : List.of(before.getLast());
        for (RegisteredSchema each : compared) {
            List<String> found = incompatibilities(image, next, each, level);
            if (!found.isEmpty()) {
                return found;
            }
        }
        return List.of();
    }

    private List<String> incompatibilities(
            RegistryImage image, ParsedSchema next, RegisteredSchema old, Compatibility level) {
        List<String> found = new ArrayList<>();
        if (old.type() != next.type()) {
            found.add(typeChange(next.type(), old));
        } else {
            ParsedSchema older = parsing.parse(image, old);
            if (level.readsOlder()) {
                next.incompatibilitiesWith(older)
                        .forEach(reason ->
                                found.add("the new schema cannot read old records: " + reason));
            }
            if (level.isReadByOlder()) {
                older.incompatibilitiesWith(next)
                        .forEach(reason ->
                                found.add("the old schema cannot read new records: " + reason));
            }
        }
        if (!found.isEmpty()) {
            found.add("oldSchemaVersion: " + old.version());
            found.add("oldSchema: '" + old.text() + "'");
            found.add("compatibility: '" + level + "'");
        }
        return found;
    }

    private static String typeChange(SchemaType type, RegisteredSchema old) {
        return "the type changes from "
                + old.type()
                + " to "
                + type
                + ": use another subject, or compatibility NONE";
    }
}
