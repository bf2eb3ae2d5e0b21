package io.taffrail.schema;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.schema.RegistryEntry.SchemaRemoved;
import io.taffrail.schema.RegistryEntry.SchemaWritten;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Logs as earlier releases wrote them, with references to the version -1. */
class LatestReferencesTest {

    private static final List<SchemaReference> LATEST =
            List.of(new SchemaReference("Money", "money", -1));

    private RegistryImage image = RegistryImage.EMPTY;

    @Test
    void aReferenceKeepsTheVersionThatWasTheLatestAndItsGuid() throws Exception {
        money(1, 1, false);
        money(2, 2, false);
        payment(3, false);
        money(3, 4, false);
        payment(3, true);

        assertThat(pinned()).isEqualTo(2);
        assertThat(image.referrersOf(image.versions("money").get(2))).containsExactly(payment());
        assertThat(payment().content().guid())
                .isEqualTo(new SchemaContent(SchemaType.AVRO, "p", LATEST, null, null).guid());
        assertThat(RegistryEntryCodec.write(new SchemaWritten(payment())).value())
                .asString(UTF_8)
                .contains("\"version\":-1");
    }

    @Test
    void compactionOfASoftDeletedUserKeepsTheVersion() throws Exception {
        money(1, 1, false);
        money(2, 3, false);
        payment(2, true);

        assertThat(pinned()).isEqualTo(1);
    }

    @Test
    void compactionOfASoftDeletedReferenceKeepsTheVersion() throws Exception {
        money(1, 1, false);
        payment(3, false);
        money(3, 4, false);
        money(2, 2, true);

        assertThat(pinned()).isEqualTo(2);
    }

    @Test
    void aRemovedVersionIsReplacedByTheOneWithItsId() throws Exception {
        money(1, 1, false);
        payment(2, false);
        money(2, 3, false);
        money(1, 1, true);
        money(3, 1, false);
        image = image.evolve(new SchemaRemoved("money", 1));

        assertThat(pinned()).isEqualTo(3);
    }

    @Test
    void aSoftDeletedReferenceThatMovedAfterItsSuccessorKeepsItsVersion() throws Exception {
        payment(2, false);
        money(2, 3, false);
        money(1, 1, true);

        assertThat(pinned()).isEqualTo(1);
    }

    @Test
    void aRecordedVersionDoesNotDependOnTheOrderOfTheLog() throws Exception {
        money(1, 1, false);
        money(2, 2, true);
        payment(3, false);
        var guid = payment().content().guid();
        RegistryEntryCodec.Stored deleted =
                RegistryEntryCodec.write(
                        new SchemaWritten(image.withPinsToRecord().getFirst().deleted(1)));

        image = RegistryImage.EMPTY.evolve(RegistryEntryCodec.read(deleted.key(), deleted.value()));
        money(2, 2, true);
        money(1, 1, false);

        assertThat(pinned()).isEqualTo(1);
        assertThat(payment().content().guid()).isEqualTo(guid);
        assertThat(image.withPinsToRecord()).isEmpty();
    }

    @Test
    void aSchemaWithAMissingReferenceIsRecordedOnlyOnce() throws Exception {
        money(1, 1, false);
        read(
                "payment",
                1,
                "'id':2,'schema':'p','references':[{'name':'Money','subject':'money','version':-1},{'name':'B','subject':'gone','version':-1}]");

        image = image.evolve(new SchemaWritten(image.withPinsToRecord().getFirst()));

        assertThat(image.withPinsToRecord()).isEmpty();
    }

    private RegisteredSchema payment() {
        return image.versions("payment").get(1);
    }

    private int pinned() {
        return payment().references().getFirst().version();
    }

    private void money(int version, int id, boolean isDeleted) throws Exception {
        read("money", version, "'id':%d,'schema':'m%<d','deleted':%b".formatted(id, isDeleted));
    }

    private void payment(int id, boolean isDeleted) throws Exception {
        read(
                "payment",
                1,
                "'id':%d,'references':[{'name':'Money','subject':'money','version':-1}],'schema':'p','deleted':%b"
                        .formatted(id, isDeleted));
    }

    private void read(String subject, int version, String fields) throws Exception {
        String place = "'subject':'%s','version':%d".formatted(subject, version);
        image =
                image.evolve(
                        RegistryEntryCodec.read(
                                bytes("{'keytype':'SCHEMA'," + place + ",'magic':1}"),
                                bytes("{" + place + "," + fields + "}")));
    }

    private static byte[] bytes(String json) {
        return json.replace('\'', '"').getBytes(UTF_8);
    }
}
