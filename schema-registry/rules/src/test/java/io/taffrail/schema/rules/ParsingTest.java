package io.taffrail.schema.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.schema.Mode;
import io.taffrail.schema.RegisteredSchema;
import io.taffrail.schema.RegistryEntry;
import io.taffrail.schema.RegistryEntry.SchemaWritten;
import io.taffrail.schema.RegistryImage;
import io.taffrail.schema.SchemaType;
import io.taffrail.schema.Subject;
import java.util.List;
import org.junit.jupiter.api.Test;

class ParsingTest {

    @Test
    void schemasThatAnOlderRegistryAcceptedAreStillParsed() {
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
                .isInstanceOf(RegistryException.class)
                .hasMessageContaining("default");
    }

    @Test
    void anImportAcceptsWhatAnOlderRegistryAccepted() {
        String text =
                """
                {"type":"record","name":"R","fields":[{"name":"a-b","type":"string","default":null}]}\
                """;
        RegistryImage image = RegistryImage.EMPTY;
        for (RegistryEntry entry :
                SettingChanges.mode(null, Mode.IMPORT, false).decide(image, 0).entries()) {
            image = image.evolve(entry);
        }
        var request = new SchemaRequest(text, SchemaType.AVRO, List.of(), null, null, 7, 1);
        var registration =
                new SchemaRegistration(
                        new Parsing(new ParsedSchemas()), Subject.parse("old"), request, false);

        assertThat(registration.decide(image, 0).result().text()).isEqualTo(text);
    }
}
