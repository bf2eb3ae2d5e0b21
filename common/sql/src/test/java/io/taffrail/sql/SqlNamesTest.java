package io.taffrail.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

/** How statements name topics. */
class SqlNamesTest {

    private final MemoryTopics topics = MemoryTopics.ofShop();

    @Test
    void aTopicIsFoundWhenItsNameIsQuoted() {
        assertThat(rows("SELECT page FROM \"page-views.v1\"")).containsExactly(List.of("/"));
        assertThatThrownBy(() -> rows("SELECT page FROM page-views.v1"))
                .isInstanceOf(SqlFailure.class)
                .hasMessageContaining("Quote the topic as \"page-views.v1\"");
    }

    @Test
    void anSqlKeywordNeedsQuotesToo() {
        assertThatThrownBy(() -> rows("SELECT offset FROM orders"))
                .isInstanceOf(SqlFailure.class)
                .hasMessageContaining("Quote the column as \"offset\"");
    }

    @Test
    void aTopicMayBeNamedLikeAFile() {
        topics.with("orders.csv", "{\"id\":1}").with("orders.json", "{\"id\":2}");

        assertThat(rows("SELECT a.id, b.id FROM \"orders.csv\" a, \"orders.json\" b"))
                .containsExactly(List.of(1L, 2L));
    }

    @Test
    void aMissingTopicIsNamedWithThoseThatAreSimilar() {
        assertThatThrownBy(() -> rows("SELECT * FROM ordres"))
                .isInstanceOf(SqlFailure.class)
                .hasMessage(
                        "there is no topic ordres: did you mean orders; SHOW TABLES lists the topics");
        assertThat(rows("SHOW TABLES"))
                .containsExactly(
                        List.of("empty"),
                        List.of("letters"),
                        List.of("orders"),
                        List.of("page-views.v1"));
    }

    @Test
    void topicsThatDifferInCaseOnlyAreNotMixedUp() {
        topics.with("Sales", "{\"id\":1}").with("sales", "{\"id\":2}");

        assertThat(rows("SELECT id FROM sales")).containsExactly(List.of(2L));
        assertThatThrownBy(() -> rows("SELECT a.id, b.id FROM Sales a, sales b"))
                .isInstanceOf(SqlFailure.class)
                .hasMessageContaining("are the same table name in SQL");
    }

    private List<List<Object>> rows(String statement) {
        return EngineOfTests.rows(topics, statement);
    }
}
