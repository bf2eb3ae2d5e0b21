package io.taffrail.gateway.filter;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.schema.MemorySchemas;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which records a queue or a webhook may finish without delivering them. */
class ExclusionTest {

    private static final byte[] TEXT = "v".getBytes(UTF_8);
    private static final int UNKNOWN_ID = 99;

    private final MemorySchemas schemas = new MemorySchemas();
    private final int id = schemas.add("t-value", OneRecord.SCHEMA);

    @Test
    void aDecodedValueIsExcludedIfItDoesNotMatch() throws Exception {
        var record = new OneRecord(TEXT, OneRecord.avro(id, "paid", 3), TEXT);

        assertThat(record.isExcluded(schemas, "/a in (paid, shipped)", "/n=3")).isFalse();
        assertThat(record.isExcluded(schemas, "/a in (paid, shipped)", "/n=4")).isTrue();
    }

    @Test
    void textAndTombstonesAreOrdinaryMismatches() throws Exception {
        assertThat(new OneRecord(TEXT, TEXT, TEXT).isExcluded(schemas, "/a=v")).isTrue();
        assertThat(new OneRecord(TEXT, null, TEXT).isExcluded(schemas, "/a not in (v)")).isTrue();
        assertThat(new OneRecord(null, TEXT, TEXT).isExcluded(schemas, "key=v")).isTrue();
    }

    @Test
    void anUndecodableValueIsExcludedOnlyByItsKeyOrHeaders() throws Exception {
        byte[] truncated = Arrays.copyOf(OneRecord.avro(id, "paid", 3), 7);
        byte[] sizedLikeALong = OneRecord.avro(UNKNOWN_ID, "p", 3);
        for (byte[] value :
                List.of(truncated, sizedLikeALong, OneRecord.avro(UNKNOWN_ID, "paid", 3))) {
            var record = new OneRecord(TEXT, value, TEXT);

            assertThat(
                            record.isExcluded(
                                    schemas,
                                    "/a=new",
                                    "/a in (x, y)",
                                    "/a not in (x)",
                                    "other",
                                    "key=v"))
                    .isFalse();
            assertThat(record.isExcluded(schemas, "/a=new", "key=w")).isTrue();
            assertThat(record.isExcluded(schemas, "/a=new", "header.h=w")).isTrue();
        }
    }

    @Test
    void anUndecodableKeyIsExcludedOnlyByItsValueOrHeaders() throws Exception {
        var record =
                new OneRecord(
                        OneRecord.avro(UNKNOWN_ID, "paid", 3), OneRecord.avro(id, "paid", 3), TEXT);

        assertThat(record.isExcluded(schemas, "key in (a, b)", "key_prefix=a", "other")).isFalse();
        assertThat(record.isExcluded(schemas, "key=a", "/a=new")).isTrue();
    }

    @Test
    void aLongKeyIsNotMistakenForAnUnknownSchema() throws Exception {
        var record =
                new OneRecord(
                        ByteBuffer.allocate(Long.BYTES).putLong(5_000_000_000L).array(),
                        TEXT,
                        TEXT);

        assertThat(record.isExcluded(schemas, "key in (1, 2)")).isTrue();
        assertThat(record.isExcluded(schemas, "key in (1, 5000000000)")).isFalse();
    }
}
