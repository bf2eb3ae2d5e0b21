package io.taffrail.sql;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.TimeZone;
import org.junit.jupiter.api.Test;

/** Cells have exactly the values that the engine computed. */
class SqlCellsTest {

    @Test
    void timesDoNotDependOnTheTimeZoneOfTheMachine() {
        TimeZone before = TimeZone.getDefault();
        TimeZone.setDefault(TimeZone.getTimeZone("Europe/Berlin"));
        try {
            assertThat(
                            row(
                                    "TIMESTAMP '2026-03-29 02:30', [TIMESTAMP '2026-03-29 02:30'],"
                                            + " {'t': TIMESTAMPTZ '2026-03-29 02:30:00.5+00'}"))
                    .isEqualTo(
                            "['2026-03-29T02:30',['2026-03-29T02:30'],{'t':'2026-03-29T02:30:00.500Z'}]");
        } finally {
            TimeZone.setDefault(before);
        }
    }

    @Test
    void unusualTimesKeepTheirValues() {
        assertThat(
                        row(
                                "TIME '24:00:00', [TIME '24:00:00'], TIMETZ '01:02:03+02', DATE 'infinity',"
                                        + " TIMESTAMPTZ '-infinity', TIMESTAMP '1582-10-10 01:00:01',"
                                        + " DATE '0044-03-15 (BC)', TIMESTAMP_NS '2026-01-01 00:00:00.123456789',"
                                        + " INTERVAL 90 MINUTE"))
                .isEqualTo(
                        "['24:00',['24:00'],'01:02:03+02:00','infinity','-infinity','1582-10-10T01:00:01',"
                                + "'-0043-03-15','2026-01-01T00:00:00.123456789','01:30:00']");
    }

    @Test
    void nestedCellsKeepAllTheirParts() {
        assertThat(
                        row(
                                "(771, 772), (TIMESTAMPTZ '2026-01-01 00:00:00+00', (1, 'a')), {'a, b)': [0.10, NULL], 'with': MAP {1: true}},"
                                        + " [1, 2]::INT[2], union_value(n := 1), [union_value(n := 'a')], ['{\"a\":1.10}'::JSON],"
                                        + " {'e': 'x,('::ENUM('x,(', 'y')}, {'a': 1}::VARIANT, NULL"))
                .isEqualTo(
                        "[[771,772],['2026-01-01T00:00:00Z',[1,'a']],{'a, b)':[0.10,null],'with':{'1':true}},"
                                + "[1,2],1,['a'],[{'a':1.10}],{'e':'x,('},{'a':1},null]");
    }

    @Test
    void numbersAndBytesKeepTheirValues() {
        assertThat(
                        row(
                                "170141183460469231731687303715884105727, 18446744073709551615::UBIGINT, 0.1::FLOAT,"
                                        + " 1e300, 'nan'::DOUBLE, '-inf'::DOUBLE, .5, '\\xFF\\x5Ca'::BLOB, 'ü😀' || chr(0)"))
                .isEqualTo(
                        "[170141183460469231731687303715884105727,18446744073709551615,0.1,"
                                + "1.0E300,'NaN','-Infinity',0.5,'/1xh','ü😀\\u0000']");
    }

    @Test
    void everyTypeOfTheEngineCanBeShown() {
        assertThat(EngineOfTests.rows(new MemoryTopics(), "FROM test_all_types()")).hasSize(3);
    }

    @Test
    void statementsAboutTablesAndPlansHaveRows() {
        for (String statement :
                List.of(
                        "EXPLAIN SELECT sum(total) FROM orders",
                        "EXPLAIN ANALYZE SELECT sum(total) FROM orders",
                        "SUMMARIZE orders;",
                        "/* all */ SHOW ALL TABLES")) {
            assertThat(EngineOfTests.rows(MemoryTopics.ofShop(), statement))
                    .as(statement)
                    .isNotEmpty();
        }
    }

    private static String row(String cells) {
        return EngineOfTests.lines(new MemoryTopics(), "SELECT " + cells)
                .getFirst()
                .replace('"', '\'');
    }
}
