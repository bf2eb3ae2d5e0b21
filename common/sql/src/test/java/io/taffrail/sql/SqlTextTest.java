package io.taffrail.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Numbers and times that are stored as text, and fields with the names of built-in columns. */
@Tag("slow")
class SqlTextTest {

    private final MemoryTopics topics = new MemoryTopics();

    @BeforeEach
    void fill() {
        put("9", 1, "ada", "9.50", "1.4", "2026-01-01T10:00:00+09:00");
        put("100", 2, "bob", "100.00", "1", "2026-01-01T05:00:00Z");
        put("20", 3, "cy", "20.00", "0.6", "2026-01-01T02:00:00Z");
        topics.with("bare", "9", "100", "20").with("fractions", "1.4", "1");
        topics.withRecord("words", "b-2", "x").withRecord("words", "a-10", "y");
        topics.withRecord("hosts", "10.0.0.1", "x").withRecord("hosts", "10.0.0.2", "y");
    }

    private void put(String key, int id, String name, String p, String qty, String time) {
        topics.withRecord(
                "t",
                key,
                ("{'id':%d,'ref':'%1$d','name':'%s','p':'%s','qty':'%s','n':%4$s,'seen':'%s',"
                                + "'day':'2026-01-0%1$d','o':{'p':'%3$s','name':'%2$s'},'l':['%3$s','5']}")
                        .formatted(id, name, p, qty, time)
                        .replace('\'', '"'));
    }

    private List<String> lines(String statement) {
        return EngineOfTests.lines(topics, statement).stream()
                .map(line -> line.replace("\"", ""))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "FROM t WHERE qty = 1",
                "FROM t WHERE qty <> 1",
                "FROM t WHERE qty IN (1, 2)",
                "FROM t WHERE qty IS NOT DISTINCT FROM 1",
                "SELECT CASE qty WHEN 1 THEN 'one' END FROM t",
                "SELECT nullif(qty, 1) FROM t",
                "FROM t a JOIN t b ON a.id = b.qty",
                "FROM t JOIN (SELECT qty AS id FROM t) USING (id)",
                "FROM t a WHERE EXISTS (FROM t b WHERE b.id = a.qty)",
                "FROM t WHERE o.p = 10",
                "FROM t WHERE (value->>'n') = 1",
                "FROM t WHERE value.n = 1",
                "FROM t WHERE trim(qty) = 1",
                "FROM t WHERE qty::VARCHAR = 1",
                "FROM fractions WHERE value = 1"
            })
    void textIsNotRounded(String statement) {
        assertThatThrownBy(() -> lines(statement)).hasMessageContainingAll("round", "AS DOUBLE)");
    }

    @Test
    void aValueOutsideTheSampleIsNotRounded() {
        for (int i = 0; i < 1_500; i++) {
            topics.with("late", "{\"qty\":\"1.5\"}");
        }
        assertThat(lines("SELECT count(*) FROM late WHERE qty = 1.5")).containsExactly("[1500]");

        topics.with("late", "{\"qty\":\"1.54\"}");
        assertThatThrownBy(() -> lines("SELECT count(*) FROM late WHERE qty = 1.5"))
                .hasMessageContainingAll("'1.54'", "cast(qty AS DOUBLE)");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    SELECT arg_max(name, p) FROM t | p
                    SELECT min_by(name, o.p) FROM t | o.p
                    SELECT quantile_disc(p, 0.5) FROM t | p
                    SELECT list_sort(list(p)) FROM t | p
                    SELECT list_max(l) FROM t | l
                    SELECT list_filter(l, lambda x: x > '50') FROM t | l
                    SELECT max(CASE WHEN id > 0 THEN p END) FROM t | p
                    SELECT max(coalesce(p, '0')) FROM t | p
                    SELECT max(nullif(p, '')) FROM t | p
                    SELECT max(trim(p)) FROM t | p
                    SELECT max(x) FROM (SELECT unnest(l) AS x FROM t) | l
                    SELECT max(x) FROM t, unnest(l) u(x) | l
                    SELECT max(value->>'p') FROM t | value->>'$.p'
                    SELECT max(o->>'$.p') FROM t | o->>'$.p'
                    SELECT max(value->>'id') FROM t | value->>'$.id'
                    SELECT max({'a': p, 'b': name}.a) FROM t | p
                    SELECT max(o) FROM t | o.p
                    SELECT max(COLUMNS('^p$')) FROM t | p
                    SELECT arg_max(name, trim(p)) OVER () FROM t | p
                    SELECT rank() OVER (ORDER BY trim(p)) FROM t | p
                    SELECT first(name ORDER BY trim(p)) FROM t | p
                    SELECT name FROM t UNION ALL SELECT p FROM t ORDER BY 1 | p
                    WITH c(x) AS (SELECT p FROM t) SELECT max(x) FROM c | p
                    FROM t a JOIN t b ON trim(a.p) < trim(b.p) | p
                    FROM t a WHERE EXISTS (FROM t b WHERE trim(a.p) > b.name) | p
                    PIVOT (SELECT name, p FROM t) ON name IN ('ada') USING max(trim(p)) | p
                    SUMMARIZE SELECT p FROM t | p
                    SUMMARIZE bare | value
                    SELECT max(key) FROM t | key
                    FROM t ORDER BY _key | _key
                    FROM t WHERE key > '50' | key
                    FROM t WHERE key BETWEEN '1' AND '50' | key
                    FROM bare ORDER BY value | value
                    """)
    void numbersAreNotOrderedAsText(String statement, String source) {
        assertThatThrownBy(() -> lines(statement))
                .hasMessageContainingAll("cast(" + source + " AS DOUBLE)", "::VARCHAR for text");
    }

    @Test
    void timesThatStayTextAreNotOrdered() {
        assertThatThrownBy(() -> lines("SELECT max(value->>'seen') FROM t"))
                .hasMessageContainingAll(
                        "cast(value->>'$.seen' AS TIMESTAMPTZ)", "(value->>'$.seen')::VARCHAR");
        assertThatThrownBy(() -> lines("SELECT max(trim(seen)) FROM t"))
                .hasMessageContaining("cast(seen AS TIMESTAMPTZ)");
    }

    /** A warning would be an additional line. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    SELECT arg_max(name, seen), min_by(name, seen) FROM t | [bob,ada]
                    SELECT name FROM t ORDER BY coalesce(seen, seen) DESC LIMIT 1 | [bob]
                    SELECT hour(max(CASE WHEN id > 0 THEN seen END)::TIMESTAMPTZ) FROM t | [5]
                    SELECT max[:13] FROM (SUMMARIZE SELECT seen FROM t) | [2026-01-01 05]
                    SELECT max(left(seen, 10)), max(nullif(day, '')) FROM t | [2026-01-01,2026-01-03]
                    SELECT name FROM t WHERE (qty, true) = (1, true) | [bob]
                    SELECT count(*) FROM t a WHERE EXISTS (FROM t b WHERE b.id = a.ref) | [3]
                    SELECT count(*) FROM t WHERE (value->>'id') = 1 | [1]
                    SELECT count(*) FROM t WHERE value = '{}' OR key IS NULL | [0]
                    SELECT max(t.name) FROM t, t u, range(2) | [cy]
                    WITH RECURSIVE r(n, i) AS (SELECT name, id FROM t UNION ALL SELECT n, i + 1 FROM r WHERE i < 3) SELECT max(n) FROM r | [cy]
                    SELECT name FROM t WHERE qty = '1' | [bob]
                    SELECT name FROM t WHERE qty::DOUBLE = 1 | [bob]
                    SELECT count(*) FROM t WHERE qty::INT = 1 | [3]
                    SELECT left(qty, 1)::INT AS x FROM t WHERE x = 0 | [0]
                    SELECT name FROM t WHERE key = '9' | [ada]
                    SELECT name FROM t WHERE key = 9 AND ref IN (1, 2) | [ada]
                    SELECT count(*) FROM t a JOIN t b ON a.ref = b.ref AND a.id = b.ref | [3]
                    SELECT count(*) FROM t WHERE p IN (SELECT p FROM t) AND n > 0.5 | [3]
                    SELECT max(length(p)), count(DISTINCT p), count(DISTINCT key) FROM t | [6,3,3]
                    SELECT p, count(*) FROM t GROUP BY p ORDER BY max(name) LIMIT 1 | [9.50,1]
                    SELECT p::VARCHAR FROM t GROUP BY p::VARCHAR ORDER BY 1 LIMIT 1 | [100.00]
                    SELECT arg_max(p, id), max(o.name), max(value->>'name') FROM t | [20.00,cy,cy]
                    SELECT max({'a': p, 'b': name}.b) FROM t | [cy]
                    SELECT max(CASE WHEN p = '9.50' THEN name END) FROM t | [ada]
                    SELECT max(name) FROM (SELECT unnest(o) FROM t) | [cy]
                    SELECT max(key::INT), max(key::VARCHAR), max(cast(trim(p) AS TEXT)) FROM t | [100,9,9.50]
                    SELECT max((value->>'p')::DECIMAL(9,2)), max((value->>'p')::VARCHAR) FROM t | [100.00,9.50]
                    SELECT max(x) FROM (SELECT key::VARCHAR AS x FROM t); | [9]
                    SELECT max(value::INT) FROM bare | [100]
                    SELECT key FROM words ORDER BY key, value LIMIT 1 | [a-10]
                    SELECT max(key) FROM hosts | [10.0.0.2]
                    SELECT max FROM (SUMMARIZE SELECT * REPLACE (key::BIGINT AS key) FROM (SELECT key FROM t)) | [100]
                    SELECT name, count(*) AS n, sum(id) FROM t GROUP BY 1 ORDER BY 1 LIMIT 1 | [ada,1,1]
                    SELECT o.name FROM t WHERE timestamp > '2020-01-01'::DATE - INTERVAL 1 HOUR AND n < 1 | [cy]
                    SELECT count(*) FROM (SUMMARIZE words) | [6]
                    SELECT max FROM (SUMMARIZE SELECT p::DECIMAL(9,2) FROM t) | [100.00]
                    SELECT lag(p) OVER (PARTITION BY ref ORDER BY id) FROM t LIMIT 1 | [null]
                    SELECT max(b.name) FROM t a ASOF JOIN t b ON a.key = b.key AND a.id >= b.id | [cy]
                    SELECT max(name) FROM t a WHERE id = (SELECT max(id) FROM t b WHERE b.p = a.p) | [cy]
                    PIVOT (SELECT name, p FROM t) ON name IN ('ada') USING max(p::INT) | [10]
                    SELECT count(*) FROM (UNPIVOT (SELECT p, name FROM t) ON p, name) | [6]
                    SELECT median(id), approx_quantile(id, 1), mode(id > 0) FROM t | [2.0,3,true]
                    """)
    void otherStatementsHaveTheirExactResult(String statement, String row) {
        assertThat(lines(statement)).containsExactly(row);
    }

    @ParameterizedTest
    @ValueSource(strings = {"timestamp", "key", "partition", "offset", "headers", "value"})
    void aFieldOutsideTheSampleIsNotHidden(String name) {
        for (int i = 0; i < 1_000; i++) {
            topics.with("old", "{\"a\":\"%s\",\"o\":{\"%<s\":1}}".formatted(name));
        }
        String ambiguous = "SELECT count(DISTINCT \"%s\") >= 0 FROM old".formatted(name);
        assertThat(lines(ambiguous)).containsExactly("[true]");

        topics.with("old", "{\"a\":\"x\",\"%s\":\"2020\"}".formatted(name));
        assertThatThrownBy(() -> lines(ambiguous))
                .hasMessageContainingAll(
                        "offset 1000", "Use _" + name, "_value->>'$.%s'".formatted(name));
        assertThat(
                        lines(
                                "SELECT count(DISTINCT _%s) >= 0, count(_value->>'$.%<s') FROM old"
                                        .formatted(name)))
                .containsExactly("[true,1]");
    }
}
