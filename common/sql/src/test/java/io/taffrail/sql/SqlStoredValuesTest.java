package io.taffrail.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One use of a column does not change another. JSON is written with single quotes here. */
@Tag("slow")
class SqlStoredValuesTest {

    private final MemoryTopics topics = new MemoryTopics();

    @BeforeEach
    void addPayments() {
        put(
                "r",
                "{'id':1,'pay':{'eur':9,'at':'2024-03-01T23:30:00-05:00','card':'visa'},'tags':['a','b']}",
                "{'id':2,'pay':{'eur':10.4,'at':'2024-03-02T01:00:00Z'}}",
                "{'id':3,'pay':{'eur':100,'at':'2024-03-02T10:00:00Z'}}");
    }

    @Test
    void jsonOperatorsLeaveOtherPathsTyped() {
        assertThat(lines("SELECT /* ü */ pay.eur, \"pay\"->>'card' FROM r ORDER BY 1 DESC LIMIT 1"))
                .containsExactly("[100.0,null]");
        assertThat(
                        lines(
                                "SELECT tags[1], json_array_length(r.tags), tags[1]->>'$' FROM r WHERE id = 1"))
                .containsExactly("['a',2,'a']", "r: " + Warnings.listIndex("tags"));
        assertThat(
                        lines(
                                "SELECT pay->>'card', max(pay.eur) FROM r GROUP BY pay->>'card' ORDER BY 2"))
                .containsExactly("['visa',9.0]", "[null,100.0]");
        assertThat(
                        lines(
                                "WITH c AS (SELECT * FROM r WHERE json_exists(pay, '$.at')) SELECT max(pay.eur) FROM c"))
                .containsExactly("[100.0]");
    }

    @Test
    void aQueryWithoutSelectKeepsTheTypes() {
        assertThat(
                        lines(
                                "WITH c AS (FROM r WHERE json_exists(pay, '$.at')) SELECT max(pay.eur) FROM c"))
                .containsExactly("[100.0]");
    }

    @Test
    void aColumnOfAnotherTopicKeepsItsType() {
        put("s", "{'id':1,'tags':['x','y']}");

        assertThat(
                        lines(
                                "SELECT s.tags[1] FROM s JOIN r USING (id) WHERE json_array_length(r.tags) > 0"))
                .containsExactly("['x']", "s: " + Warnings.listIndex("tags"));
    }

    @Test
    void jsonOperatorsReadTheStoredValueBesideTypedUses() {
        for (String source :
                List.of(
                        "r WHERE pay IS NOT NULL AND",
                        "r WHERE pay.eur < 10 AND",
                        "(SELECT id, pay FROM r) WHERE",
                        "(FROM r) WHERE")) {
            assertThat(
                            lines(
                                    "SELECT pay->>'at', pay->>'eur', json_exists(pay, '$.none') FROM "
                                            + source
                                            + " id = 1"))
                    .as(source)
                    .containsExactly("['2024-03-01T23:30:00-05:00','9',false]");
        }
        assertThat(lines("WITH c AS (SELECT pay AS p FROM r WHERE id = 1) SELECT p->>'eur' FROM c"))
                .startsWith("['9']");
        assertThat(lines("SELECT arg_min(pay, id)->>'eur' FROM r")).containsExactly("['9']");
        assertThat(lines("SELECT pay->>'eur' FROM r WHERE id = 1 GROUP BY pay"))
                .startsWith("['9']");
    }

    @Test
    void usesThatCannotBeSeparatedAreReported() {
        assertThat(
                        lines("SELECT count(pay.eur), max(pay->>'card') FROM (SELECT pay FROM r)")
                                .getLast())
                .startsWith("r: pay is read as stored JSON in the whole statement");
        assertThatThrownBy(() ->
                        lines("SELECT max(pay.eur), max(pay->>'card') FROM (SELECT pay FROM r)"))
                .hasMessageContaining("cast(pay->>'$.eur' AS DOUBLE)");
    }

    @Test
    void typedUsesOfAComputedDocumentAreReported() {
        assertThat(
                        lines(
                                        "SELECT count(p.eur), max(p->>'card') FROM (SELECT first(pay) AS p FROM r GROUP BY id)")
                                .getLast())
                .startsWith("r: pay is read as stored JSON in the whole statement");
    }

    @Test
    void indexZeroAppliesToAllUsesOfAList() {
        assertThat(lines("SELECT tags[0]->>'$', tags[1] FROM r WHERE id = 1"))
                .startsWith("['a','b']");
    }

    @Test
    void copiesOfColumnsAreNotVisible() {
        String rest = " FROM r WHERE (pay->>'card') IS NULL ORDER BY pay.eur DESC";

        assertThat(names("SELECT *, pay->>'at'" + rest))
                .containsExactly(
                        "partition",
                        "offset",
                        "timestamp",
                        "key",
                        "id",
                        "pay",
                        "tags",
                        "headers",
                        "value",
                        "(pay ->> 'at')");
        assertThat(
                        lines(
                                "SELECT r.* EXCLUDE (partition, \"offset\", timestamp, key, pay, headers, value)"
                                        + rest))
                .containsExactly("[3,null]", "[2,null]");
        // These statements cannot have a copy, so pay.eur is JSON and needs a cast.
        String withCast = rest.replace("pay.eur", "pay.eur::DOUBLE");
        assertThat(names("SELECT COLUMNS('pay.*')" + withCast)).containsExactly("pay");
        assertThat(lines("SELECT r" + withCast).getFirst()).doesNotContain("pay_");
        assertThatThrownBy(() -> lines("SELECT pai" + rest)).message().doesNotContain("pay_");
    }

    @Test
    void castsAndPatternsReadTheStoredText() {
        assertThat(lines("SELECT count(*) FROM r WHERE pay::VARCHAR LIKE '%\"visa\"%'"))
                .containsExactly("[1]");
        assertThat(lines("SELECT max(pay.eur) FROM r WHERE pay NOT LIKE '%visa%'"))
                .containsExactly("[100.0]");
        assertThat(lines("SELECT pay.at::DATE FROM r ORDER BY pay.at"))
                .containsExactly("['2024-03-02']", "['2024-03-01']", "['2024-03-02']");
    }

    @Test
    void aCastOfAnAliasReadsTheStoredText() {
        for (String query :
                List.of(
                        "SELECT min(paid::DATE) FROM (SELECT pay.at AS paid FROM r)",
                        "SELECT min(\"at\"::DATE) FROM (SELECT pay.at FROM r)",
                        "SELECT min(p.at::DATE) FROM (SELECT pay AS p FROM r)")) {
            assertThat(lines(query)).as(query).startsWith("['2024-03-01']");
        }
    }

    @Test
    void nanosecondsAreKept() {
        put(
                "t",
                "{'o':{'at':'2024-03-02T10:00:00.123456789Z'}}",
                "{'o':{'at':'2024-03-02T10:00:00.123456001Z'}}");

        assertThat(lines("SELECT count(DISTINCT o.at) FROM t")).containsExactly("[2]");
        assertThat(lines("SELECT max(hour(o.at)) FROM t"))
                .startsWith("[10]")
                .anyMatch(line -> line.contains("truncated to microseconds"));
    }

    @Test
    void nestedValuesOfDifferentTypesAreComparedAsText() {
        put("t", "{'o':{'v':9}}", "{'o':{'v':'10'}}", "{'o':{'v':'abc'}}");

        assertThat(lines("SELECT o.v FROM t WHERE o.v IN ('10', 'abc')"))
                .containsExactlyInAnyOrder("['10']", "['abc']", "t: " + Warnings.mixedTypes("o.v"));
    }

    @Test
    void fieldsWithoutAValueInTheSampleAreInferredFromOlderRecords() {
        put(
                "t",
                Stream.generate(() -> "{'o':{'c':null},'l':[]}")
                        .limit(1_000)
                        .toArray(String[]::new));
        put("t", "{'o':{'c':'visa'},'l':[9]}", "{'l':[100]}");

        assertThat(lines("SELECT count(*) FROM t WHERE o.c = 'visa'")).containsExactly("[1]");
        assertThat(lines("SELECT max(l[1]), max(list_max(l)) FROM t")).startsWith("[100,100]");
    }

    @Test
    void numbersBeyondAllInspectedRecordsAreNumbers() {
        put("t", Stream.generate(() -> "{'o':{'n':null}}").limit(110_000).toArray(String[]::new));
        put("t", "{'o':{'n':9}}", "{'o':{'n':100}}");

        assertThat(lines("SELECT max(o.n) FROM t")).containsExactly("[100]");
    }

    private void put(String topic, String... values) {
        topics.with(
                topic,
                Arrays.stream(values).map(each -> each.replace('\'', '"')).toArray(String[]::new));
    }

    private List<String> names(String statement) {
        List<String> names = new ArrayList<>();
        try (SqlEngine engine = EngineOfTests.open(topics)) {
            engine.run(
                    statement,
                    new ResultSink() {
                        @Override
                        public void columns(List<ResultColumn> columns) {
                            columns.forEach(column -> names.add(column.name()));
                        }

                        @Override
                        public boolean row(List<Object> cells) {
                            return true;
                        }
                    });
        }
        return names;
    }

    private List<String> lines(String statement) {
        return EngineOfTests.lines(topics, statement).stream()
                .map(line -> line.replace('"', '\''))
                .toList();
    }
}
