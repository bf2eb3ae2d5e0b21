package io.taffrail.schema.format;

import io.taffrail.schema.format.SchemaSource.NamedText;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The schemas that a JSON Schema may refer to. Nothing else is ever loaded. */
record JsonReferences(List<NamedText> schemas) {

    /**
     * The text at that address, or null. A schema with an id turns the name that it refers to into
     * an address beside its own, so the end of the address is enough.
     */
    @Nullable String find(String address) {
        String name = address.endsWith("#") ? address.substring(0, address.length() - 1) : address;
        for (NamedText schema : schemas) {
            if (schema.name().equals(name)) {
                return schema.text();
            }
        }
        for (NamedText schema : schemas) {
            String relative = schema.name().replaceFirst("^(\\.{0,2}/)+", "");
            if (("/" + name).endsWith("/" + relative) || name.endsWith(":" + relative)) {
                return schema.text();
            }
        }
        return null;
    }

    String explain(String address) {
        return "the schema refers to "
                + address
                + ", which is not among its references: register that schema, and add it as a reference";
    }
}
