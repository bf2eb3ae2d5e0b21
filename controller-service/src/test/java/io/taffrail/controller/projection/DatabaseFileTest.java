package io.taffrail.controller.projection;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import io.taffrail.controller.command.CommandReply.NodeAdmitted;
import io.taffrail.controller.command.ControllerCommand.CreateCluster;
import io.taffrail.controller.command.ControllerCommand.CreateTopic;
import io.taffrail.controller.command.ControllerCommand.RegisterNode;
import io.taffrail.controller.command.ControllerCommand.UnfenceNode;
import io.taffrail.controller.quorum.LocalMetadataLog;
import io.taffrail.kernel.metadata.Endpoint;
import io.taffrail.kernel.runtime.Clock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.h2.engine.SessionLocal;
import org.h2.jdbc.JdbcConnection;
import org.h2.mvstore.tx.TransactionStore;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;

/** The embedded database's file after damage, an upgrade and a rollback. */
@Tag("slow")
class DatabaseFileTest {

    private static final int TOPICS = 300;

    @TempDir Path directory;
    private final LocalMetadataLog log = new LocalMetadataLog(Clock.system(), 1);

    @BeforeEach
    void fillTheFileOfAnEarlierRelease() throws Exception {
        try (var source = open("jdbc:h2:file:" + directory.resolve("projection"));
                var tailer = ProjectionDatabase.tailer(source, Clock.system(), 10_000, 10_000)) {
            log.listen(tailer);
            log.start();
            log.propose(new CreateCluster(), "test").get();
            var endpoints = List.of(new Endpoint("PLAINTEXT", "h", 9092));
            var node = new RegisterNode(1, "", new UUID(0, 1), endpoints, "rack", List.of());
            var admitted = (NodeAdmitted) log.propose(node, "test").get();
            log.propose(new UnfenceNode(1, admitted.epoch()), "test").get();
            for (int i = 0; i < TOPICS; i++) {
                create("topic-" + i);
            }
            tailer.start();
            assertThat(tailer.awaitCaughtUp(60_000)).isTrue();
        }
    }

    @Test
    void anUpgradeKeepsTheHistoryAndLeavesTheEarlierFileUnchanged() throws Exception {
        byte[] before = Files.readAllBytes(directory.resolve("projection.mv.db"));
        for (int start = 1; start <= 2; start++) {
            try (var source = open(VersionedFile.prepare(directory));
                    var tailer = follow(source)) {
                create("after-" + start);
                tailer.onSnapshot(log.image());
                assertThat(tailer.awaitCaughtUp(60_000)).isTrue();
                assertThat(names(source)).hasSize(TOPICS + start);
                assertThat(kinds(source)).filteredOn("TOPIC_CREATED"::equals).hasSize(TOPICS);
            }
        }
        assertThat(directory.resolve("projection.mv.db")).hasBinaryContent(before);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void damageThatAQueryOrAWriteFindsLaterIsRepaired(boolean isQuery) throws Exception {
        // Only a row of partition_view has the name after a partition's and a topic's id.
        damageTheNameAfter("-0.{38}");
        try (var source = open(VersionedFile.prepare(directory));
                var tailer = follow(source)) {
            assertThat(directory).isDirectoryNotContaining("glob:**.damaged");

            if (isQuery) {
                assertThatThrownBy(() ->
                                new JdbcTemplate(source)
                                        .queryForList("select * from partition_view"))
                        .isInstanceOf(DataAccessException.class);
            } else {
                create("after");
                tailer.onSnapshot(log.image());
            }

            assertThat(tailer.awaitCaughtUp(60_000)).isTrue();
            assertThat(names(source)).hasSize(log.image().topics().size());
            assertThat(kinds(source)).containsOnly("HISTORY_GAP");
            assertThat(directory).isDirectoryContaining("glob:**.damaged");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void writesContinueAfterACrashInATransaction(boolean isCommitting) throws Exception {
        String url = VersionedFile.prepare(directory);
        try (var source = open(url);
                var connection = source.getDataSource().getConnection();
                var statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.execute("update projection_position set applied_index = applied_index");
            var session = (SessionLocal) ((JdbcConnection) connection).getSession();
            var store = session.getDatabase().getStore();
            if (isCommitting) {
                // The first step of a commit.
                var mark =
                        TransactionStore.class.getDeclaredMethod(
                                "markUndoLogAsCommitted", int.class, long.class);
                mark.setAccessible(true);
                mark.invoke(store.getTransactionStore(), session.getTransaction().getId(), 1L);
            }
            store.getMvStore().commit();
            statement.execute("shutdown immediately");
        }

        try (var source = open(url);
                var tailer = follow(source)) {
            create("after");
            tailer.onSnapshot(log.image());
            assertThat(tailer.awaitCaughtUp(60_000)).isTrue();
            assertThat(names(source)).hasSize(TOPICS + 1);
            assertThat(kinds(source).contains("TOPIC_CREATED"))
                    .as("the history is kept")
                    .isEqualTo(!isCommitting);
        }
    }

    @Test
    void aFileThatOpensWithoutOneOfItsTablesIsRebuilt() throws Exception {
        damageTheNameAfter("");
        try (var source = open(VersionedFile.prepare(directory));
                var _ = follow(source)) {
            assertThat(names(source)).hasSize(TOPICS);
        }
    }

    @Test
    void aFileThatOpensWithoutOneOfItsColumnsIsRebuilt() throws Exception {
        Path file = directory.resolve("projection.mv.db");
        String content = Files.readString(file, ISO_8859_1);
        Files.writeString(file, content.replace("APPLIED_INDEX", "APXLIED_INDEX"), ISO_8859_1);
        try (var source = open(VersionedFile.prepare(directory));
                var _ = follow(source)) {
            assertThat(names(source)).hasSize(TOPICS);
            assertThat(directory).isDirectoryContaining("glob:**.damaged");
        }
    }

    /** The byte before a short string has its type, which H2 then does not know. */
    private void damageTheNameAfter(String pattern) throws Exception {
        Path file = directory.resolve("projection.mv.db");
        String content = Files.readString(file, ISO_8859_1);
        Files.writeString(
                file,
                content.replaceAll("(?s)(" + pattern + ").(topic-151)", "$1\u00ff$2"),
                ISO_8859_1);
    }

    private void create(String topic) throws Exception {
        log.propose(new CreateTopic(topic, 1, 1, List.of(), Map.of()), "test").get();
    }

    private ProjectionTailer follow(HikariDataSource source) throws Exception {
        var tailer = ProjectionDatabase.tailer(source, Clock.system(), 10_000, 10_000);
        tailer.onSnapshot(log.image());
        tailer.start();
        assertThat(tailer.awaitCaughtUp(60_000)).isTrue();
        return tailer;
    }

    private static HikariDataSource open(String url) {
        return ProjectionDatabase.open(url, "sa", "", 2);
    }

    private static List<String> names(HikariDataSource source) {
        return new JdbcTemplate(source).queryForList("select name from topic_view", String.class);
    }

    private static List<String> kinds(HikariDataSource source) {
        return new JdbcTemplate(source)
                .queryForList("select kind from history_event", String.class);
    }
}
