package io.taffrail.gateway.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.gateway.clusterclient.PartitionReader.Fetched;
import io.taffrail.gateway.clusterclient.Read;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import io.taffrail.protocol.records.RecordHeader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RecordFilterTest {

    @ParameterizedTest
    @CsvSource({
        "key=order-1,true",
        "key=order,false",
        "key_prefix=order,true",
        "key_prefix=x,false",
        "header.h=v,true",
        "header.h==v,true",
        "header.h = v,true",
        "key==order-1,true",
        "key_prefix=\"order\",true",
        "header.h=w,false",
        "header.other=v,false",
        "/a/b=1,true",
        "/a/b=2,false",
        "/a=1,false",
        "/s=text,true",
        "/s/deeper=text,false",
        "/x~1y=true,true",
        "/nothing=1,false",
        "/l/0/n=2,true",
        "/l/1=x,true",
        "/l/2=x,false",
        "/l/01=x,false",
        "/l/-=x,false",
        "/l/x=x,false",
        "/t~0=3,true",
        "/t~0=3.0,true",
        "/t~0=30,false",
        "/s= text,true",
        "/t~0>=3,true",
        "/t~0>3,false",
        "/t~0<3.5,true",
        "/t~0!=3.0,false",
        "/t~0!=4,true",
        "/nothing!=4,false",
        "/s>tex,true",
        "/s>5,false",
        "/id>9007199254740992,true",
        "/id<9007199254740994,true",
        "/id!=9007199254740993,false",
        "/at>=2026-11-20T10,true",
        "/at<2026-11-20T10,false",
        "/l/0/n>1,true",
        "ORDER-1,true",
        "EXT\",true",
        "zoë & CO,true",
        "ZOË,true",
        "header,false",
        "order-2,false"
    })
    void conditionsMatchTheExpectedRecords(String condition, boolean holds) throws Exception {
        var filter = RecordFilter.parse(List.of(condition));
        assertThat(record().matching(filter).get(0)).isEqualTo(holds);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "=x",
                "colour=red",
                "/a~2=1",
                "/a=>1",
                "key=",
                "header.=v",
                "/a=1 && /b=2",
                ".a==1"
            })
    void anInvalidConditionIsNamedInTheError(String text) {
        assertThatThrownBy(() -> RecordFilter.parse(List.of(text)))
                .hasMessageContaining("invalid filter '" + text + "'")
                .hasMessageContaining("conditions include key=");
    }

    @Test
    void anIntegerMatchesKeysOfKafkasNumberSerializers() throws Exception {
        byte[] asInt = {0, 0, 0, 42};
        byte[] asLong = {0, 0, 0, 0, 0, 0, 0, 42};
        for (byte[] key : List.of(bytes("42"), asInt, asLong)) {
            assertThat(record(key).matching(RecordFilter.parse(List.of("key=42"))).get(0)).isTrue();
            assertThat(record(key).matching(RecordFilter.parse(List.of("key=7"))).get(0)).isFalse();
        }
    }

    private static FetchedChunk record() throws Exception {
        return record(bytes("order-1"));
    }

    private static FetchedChunk record(byte[] key) throws Exception {
        var writer = new BatchWriter(Compression.NONE, 10_000);
        writer.append(
                1,
                key,
                bytes(
                        "{\"a\":{\"b\":1},\"s\":\"text\",\"x/y\":true,\"t~\":3,"
                                + "\"l\":[{\"n\":2},\"x\"],\"id\":\"9007199254740993\","
                                + "\"at\":\"2026-11-20T10:00:00Z\","
                                + "\"shop\":\"Zo\\u00eb \\u0026 Co\"}"),
                List.of(new RecordHeader("h", bytes("v"))));
        var fetched = new Fetched(writer.build(), 1, 0);
        long next = new BatchHeader().wrap(fetched.batches(), 0).nextOffset();
        return FetchedChunk.of(
                new Read.Records(new TopicPartition("orders", 0), fetched, 0, next),
                KnownSchemas.NONE);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
