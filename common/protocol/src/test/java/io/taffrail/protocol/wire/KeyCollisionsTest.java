package io.taffrail.protocol.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestPartition;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.utils.internals.ImplicitLinkedHashCollection;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeyCollisionsTest {

    private static ByteBuffer topics(int count, IntFunction<String> name) {
        ByteBuffer body = ByteBuffer.allocate(4 + 60 * count).putInt(count);
        for (int i = 0; i < count; i++) {
            byte[] bytes = name.apply(i).getBytes(StandardCharsets.UTF_8);
            body.putShort((short) bytes.length).put(bytes).putInt(0);
        }
        return body.flip();
    }

    private static void check(ByteBuffer topics) {
        KeyCollisions.check(ApiKeys.DESCRIBE_LOG_DIRS, (short) 1, topics, 125_000);
    }

    @ParameterizedTest
    @ValueSource(ints = {700, 7_500, 100_000})
    void equalKeysAreRejected(int count) {
        assertThatThrownBy(() -> check(topics(count, _ -> "orders")))
                .hasMessageContainingAll(count + " elements of topics", "list each once");
    }

    @Test
    void differentKeysWithOneHashCodeAreRejected() {
        IntFunction<String> name =
                i -> Integer.toBinaryString(4_096 + i).replace("0", "Aa").replace("1", "BB");

        assertThatThrownBy(() -> check(topics(4_000, name))).hasMessageContaining("hash codes");
    }

    @Test
    void equalKeysAreFoundAfterOthersAndBeforeATruncation() {
        ByteBuffer body = topics(9_000, i -> i < 4_000 ? "tenant-" + i + "-orders" : "orders");

        assertThatThrownBy(() -> check(body.limit(body.limit() - 3)))
                .hasMessageContaining("equal keys");
    }

    @ParameterizedTest
    @ValueSource(shorts = {0, 2, 3, 8})
    void everyLayoutOfProduceIsChecked(short version) {
        ByteBuffer topics = topics(5_000, _ -> "orders");
        int before = version < 3 ? 6 : 8;
        ByteBuffer body =
                ByteBuffer.allocate(before + topics.remaining())
                        .position(before)
                        .put(topics)
                        .flip();

        assertThatThrownBy(() -> KeyCollisions.check(ApiKeys.PRODUCE, version, body, 125_000))
                .hasMessageContaining("topic_data");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "%d",
                "t%d",
                "t%05d",
                "topic-%d",
                "topic_%06d",
                "load-test-topic-%d",
                "device.%x",
                "tenant-%d-orders",
                "shop-%2$d-%3$d",
                "db.s%2$d.table%3$d"
            })
    void numberedNamesAreAccepted(String pattern) {
        for (int count : List.of(201, 500, 1_000, 2_000, 5_000, 10_000, 20_000)) {
            assertThatCode(() -> check(topics(count, i -> pattern.formatted(i, i / 100, i % 100))))
                    .as("%d names", count)
                    .doesNotThrowAnyException();
        }
    }

    @Test
    void namesWithDenseHashCodesAreAccepted() {
        assertThatCode(() -> check(topics(1_000, i -> "tenant-" + Integer.toString(i, 36))))
                .doesNotThrowAnyException();
        assertThatCode(() -> check(topics(10_000, "device-%04X"::formatted)))
                .doesNotThrowAnyException();
    }

    @Test
    void equalKeysInManyShortListsAreRejected() {
        var request = new OffsetDeleteRequestData();
        for (int i = 0; i < 120; i++) {
            request.topics()
                    .add(
                            new OffsetDeleteRequestTopic()
                                    .setName("t" + i)
                                    .setPartitions(
                                            Collections.nCopies(
                                                    200, new OffsetDeleteRequestPartition())));
        }
        ByteBuffer body = MessageUtil.toByteBufferAccessor(request, (short) 0).buffer();
        var in = new BoundedAccessor(body.duplicate(), 125_000);
        in.beforeManyElements(
                () -> KeyCollisions.check(ApiKeys.OFFSET_DELETE, (short) 0, body, 125_000));

        assertThatThrownBy(() -> new OffsetDeleteRequestData(in, (short) 0))
                .hasMessageContaining("equal keys");
    }

    @Test
    void aFewRepetitionsOfManyNumberedNamesAreRejected() {
        assertThatThrownBy(() -> check(topics(1_600, i -> "topic-" + i % 100)))
                .hasMessageContaining("equal keys");
    }

    @Test
    void aClientMayRepeatATopicForEachOfItsPartitions() {
        assertThatCode(() -> check(topics(400, _ -> "orders"))).doesNotThrowAnyException();
    }

    @Test
    void allPartitionsOfTheWidestTopicAreAccepted() {
        assertThat(new ProbeBudget().trySpend(IntStream.range(0, 10_000).toArray(), 10_000, 0))
                .isTrue();
    }

    /** A new version of Kafka can turn a list into a table. */
    @Test
    void everyTableOfKafkasRequestsIsListed() {
        for (ApiKeys api : ApiKeys.values()) {
            if (api.hasValidVersion()) {
                Class<?> request = api.messageType.newRequest().getClass();
                List<String> tables =
                        Stream.concat(Stream.of(request), Stream.of(request.getDeclaredClasses()))
                                .flatMap(type -> Stream.of(type.getDeclaredFields()))
                                .filter(field ->
                                        ImplicitLinkedHashCollection.class.isAssignableFrom(
                                                field.getType()))
                                .map(field ->
                                        field.getName()
                                                .replaceAll("[A-Z]", "_$0")
                                                .toLowerCase(Locale.ROOT))
                                .toList();
                assertThat(tables).as(api.name).allMatch(KeyedLists.of(api)::containsKey);
            }
        }
    }
}
