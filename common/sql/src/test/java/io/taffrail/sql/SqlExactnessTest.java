package io.taffrail.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Results over topics whose types drift beyond the sample, compared with exact arithmetic. */
@Tag("slow")
class SqlExactnessTest {

    private final MemoryTopics topics = new MemoryTopics();

    static LongStream seeds() {
        return Long.getLong("seed") instanceof Long seed
                ? LongStream.of(seed)
                : LongStream.range(0, 12);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void aggregatesAreExactWhileNumbersDrift(long seed) {
        var random = new Random(seed);
        List<BigDecimal> numbers = new ArrayList<>();
        for (int period = random.nextInt(2, 5); period > 0; period--) {
            int bits = List.of(4, 20, 62, 70).get(random.nextInt(4));
            int scale = List.of(0, 0, 1, 2, 9).get(random.nextInt(5));
            for (int left = random.nextInt(1, 1_500); left > 0; left--) {
                var number = new BigDecimal(new BigInteger(bits, random), scale);
                numbers.add(random.nextInt(4) == 0 ? number.negate() : number);
            }
        }
        numbers.forEach(each ->
                topics.with(
                        "t",
                        "{\"n\":%s,\"o\":{\"n\":%1$s}}"
                                .formatted(random.nextBoolean() ? each : each.toPlainString())));

        List<Object> row =
                EngineOfTests.rows(
                                topics,
                                "SELECT sum(n), sum(o.n), min(n), max(o.n), count(n) FROM t")
                        .getFirst();

        BigDecimal sum = numbers.stream().reduce(BigDecimal.ZERO, BigDecimal::add);
        assertThat(row)
                .map(cell -> new BigDecimal(cell.toString()))
                .usingElementComparator(Comparator.naturalOrder())
                .containsExactly(
                        sum,
                        sum,
                        numbers.stream().min(Comparator.naturalOrder()).orElseThrow(),
                        numbers.stream().max(Comparator.naturalOrder()).orElseThrow(),
                        BigDecimal.valueOf(numbers.size()));
    }

    private void put(int count, String value) {
        topics.with(
                "t",
                Stream.generate(() -> value.replace('\'', '"'))
                        .limit(count)
                        .toArray(String[]::new));
    }

    private List<String> lines(String statement) {
        return EngineOfTests.lines(topics, statement).stream()
                .map(line -> line.replace('"', '\''))
                .toList();
    }

    @Test
    void aLargeResultHasTheTypesAndFieldsOfItsLastRecord() {
        put(15_000, "{'n':1}");
        put(1, "{'n':0.25,'late':true}");

        assertThat(
                        lines(
                                "SELECT * EXCLUDE (partition, \"offset\", timestamp, key, headers, value) FROM t"))
                .hasSize(15_001)
                .containsOnly("[1.00,null]", "[0.25,true]");
    }

    @Test
    void aValueThatTheStatementCannotUseIsNamed() {
        put(1_000, "{'n':1}");
        put(1, "{'n':'none'}");

        assertThatThrownBy(() -> lines("SELECT sum(n) FROM t"))
                .hasMessageContaining("offset 1000 of partition 0, n has a value");
        assertThat(lines("SELECT sum(try_cast(n AS INT)) FROM t")).startsWith("[1000]");
    }

    @Test
    void computedFractionsStayDoublesAndLongNumbersKeepTheirDigits() {
        put(
                1,
                "{'x':0.30000000000000004,'long':12345678901234567.89,'longer':1.00000000000000000000000000000000000000001}");

        assertThat(lines("SELECT typeof(x), x * x * x > 0, long, longer FROM t").getFirst())
                .isEqualTo(
                        "['DOUBLE',true,12345678901234567.89,'1.00000000000000000000000000000000000000001']");
    }

    @Test
    void timesAreComparedAsTimesAndOtherwiseShownAsStored() {
        put(1, "{'paid':'2026-03-01T09:30:00+05:00'}");
        put(1, "{'paid':'2026-03-01T06:00:00Z'}");

        assertThat(lines("SELECT count(*) FROM t WHERE paid > '2026-03-01T05:00:00Z'"))
                .containsExactly("[1]");
        assertThat(lines("SELECT paid::VARCHAR FROM t ORDER BY t.paid LIMIT 1"))
                .containsExactly("['2026-03-01T09:30:00+05:00']");
        assertThat(lines("SELECT paid FROM t")).contains("['2026-03-01T09:30:00+05:00']");

        put(1, "{'paid':''}");
        assertThatThrownBy(() -> lines("SELECT max(paid) FROM t"))
                .hasMessageContaining("cast(paid AS TIMESTAMPTZ)");
    }

    @Test
    void theOrderOfAConvertedColumnIsNotThatOfItsText() {
        put(1, "{'amount':'9'}");
        put(1, "{'amount':'100'}");

        for (String statement :
                List.of(
                        "SELECT amount::INT AS amount FROM t ORDER BY amount DESC LIMIT 1",
                        "SELECT max(amount) FROM (SELECT amount::INT AS amount FROM t)",
                        "WITH c AS (SELECT amount::INT AS amount FROM t) SELECT max(amount) AS amount FROM c")) {
            assertThat(lines(statement)).as(statement).containsExactly("[100]");
        }
        for (String statement :
                List.of(
                        "SELECT max(amount) AS amount FROM t",
                        "SELECT max(a) FROM (SELECT amount AS a FROM t)",
                        "SELECT max(amount) FROM (SELECT * FROM t)")) {
            assertThatThrownBy(() -> lines(statement))
                    .as(statement)
                    .hasMessageContaining("cast(amount AS DOUBLE)");
        }
    }
}
