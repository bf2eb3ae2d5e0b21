package io.taffrail.schema.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.schema.RegisteredSchema;
import io.taffrail.schema.RegistryEntry.SchemaWritten;
import io.taffrail.schema.RegistryImage;
import io.taffrail.schema.SchemaType;
import java.util.List;
import org.junit.jupiter.api.Test;

class ParsingTest {

    @Test
    void whatAnOlderRegistryAcceptedIsStillRead() {
        String text =
                """
                {"type": "record", "name": "R", "fields": [{"name": "a", "type": "int", "default": "x"}]}
                """;
        RegisteredSchema schema =
                new RegisteredSchema(
                        "orders", 1, 1, SchemaType.AVRO, text, List.of(), null, null, false, 0);
        RegistryImage image = RegistryImage.EMPTY.evolve(new SchemaWritten(schema));
        Parsing parsing = new Parsing(new ParsedSchemas());

        assertThat(parsing.parse(image, schema).codec()).isNotNull();
        assertThatThrownBy(() -> parsing.parse(image, ".", schema.content()))
                .isInstanceOf(Refusal.class)
                .hasMessageContaining("default");
    }
}
