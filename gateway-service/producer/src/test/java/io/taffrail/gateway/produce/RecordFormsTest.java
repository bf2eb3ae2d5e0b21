package io.taffrail.gateway.produce;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.schema.MemorySchemas;
import io.taffrail.gateway.schema.SchemaRequirement;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.TopicImage;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecordFormsTest {

    private final MemorySchemas schemas = new MemorySchemas();
    private SchemaRequirements needs = SchemaRequirements.NONE;
    private final RecordForms forms = new RecordForms(schemas, _ -> needs, _ -> false);

    private static TopicImage topic(boolean isInternal) {
        return new TopicImage(new UUID(1, 1), "t", isInternal, List.of());
    }

    private static NewRecord record(String value) {
        byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
        return new NewRecord(bytes, bytes, List.of(), NewRecord.ANY_PARTITION, 0);
    }

    private CallResult<NewRecord> encode(String value) {
        return forms.of(topic(false)) instanceof CallResult.Success<RecordForm>(RecordForm form)
                ? form.encode(record(value))
                : CallResult.failure(ErrorCode.UNKNOWN_SERVER_ERROR, "the form is not known");
    }

    @Test
    void withoutASchemaARecordStaysTheSameObject() {
        schemas.add("other-value", "\"int\"");
        NewRecord record = record("x");
        assertThat(forms.of(topic(false)))
                .isInstanceOfSatisfying(
                        CallResult.Success.class,
                        given ->
                                assertThat(((RecordForm) given.value()).encode(record))
                                        .isEqualTo(CallResult.of(record)));
    }

    @Test
    void aNewSchemaAppliesFromTheNextBatch() {
        schemas.add("t-value", "\"int\"");
        assertThat(encode("x")).isInstanceOf(CallResult.Failure.class);
        schemas.add("t-value", "\"string\"");
        assertThat(encode("x")).isInstanceOf(CallResult.Success.class);
    }

    @Test
    void theFirstRecordOfATopicFindsASchemaThatAnotherGatewayRegisteredJustBefore() {
        schemas.elsewhere(() -> schemas.add("t-value", "\"int\""));
        assertThat(encode("x")).isInstanceOf(CallResult.Failure.class);
        assertThat(encode("1")).isInstanceOf(CallResult.Success.class);
    }

    @Test
    void nothingIsWrittenWhileTheSchemasAreLoading() {
        schemas.loading(true);
        assertThat(forms.of(topic(false)))
                .isInstanceOfSatisfying(
                        CallResult.Failure.class,
                        rejected ->
                                assertThat(rejected.rejected().reason())
                                        .isEqualTo(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS));
        assertThat(forms.of(topic(true))).isInstanceOf(CallResult.Success.class);
    }

    @Test
    void aTopicThatRequiresSchemasValidatesEncodedData() {
        needs = new SchemaRequirements(SchemaRequirement.NONE, SchemaRequirement.OF_TOPIC);
        assertThat(rejection("1"))
                .isEqualTo(
                        "the value has no schema, but the topic's settings require one: register one under t-value");
        int id = schemas.add("t-value", "\"int\"");
        String encoded = "\0\0\0\0" + (char) id;
        assertThat(encode(encoded + (char) 2)).isInstanceOf(CallResult.Success.class);
        assertThat(rejection(encoded)).contains("does not match schema " + id);
        int other = schemas.add("other-value", "\"long\"");
        assertThat(rejection("\0\0\0\0" + (char) other + (char) 2))
                .contains("has schema " + other, "a schema of subject t-value");
        needs = SchemaRequirements.NONE;
        assertThat(encode(encoded)).isInstanceOf(CallResult.Success.class);
    }

    private String rejection(String value) {
        return encode(value) instanceof CallResult.Failure<NewRecord>(Rejection why)
                ? why.message()
                : "";
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    "string" | hello | true
                    "string" | 42 | true
                    "string" | "quoted" | true
                    "string" | [INFO] text | true
                    "string" | say "hi" \\ | true
                    "string" | {"a":1} | false
                    "int" | 42 | true
                    "int" | hello | false
                    ["null","string"] | hello | true
                    ["null","string"] | 42 | true
                    ["null","string"] | {"a":1 | false
                    """)
    void textNeedsNoQuotesWhereTheSchemaIsAString(String schema, String data, boolean doesFit) {
        schemas.add("t-value", schema);
        assertThat(encode(data) instanceof CallResult.Success).isEqualTo(doesFit);
    }
}
