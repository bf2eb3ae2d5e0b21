package io.taffrail.controller.projection;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.taffrail.controller.command.ControllerCommand.AlterConfigs;
import io.taffrail.controller.command.ControllerCommand.ConfigEdit;
import io.taffrail.controller.command.ControllerCommand.CreateCluster;
import io.taffrail.controller.quorum.LocalMetadataLog;
import io.taffrail.controller.quorum.MetadataLog;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataEntry;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.wire.HistoryQuery;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.jdbc.core.JdbcTemplate;

/** Runs the same queries against PostgreSQL. */
@Tag("system")
class HistoryOnPostgresTest extends HistoryTableTest {

    @RegisterExtension static final PostgresServer SERVER = new PostgresServer();

    @Override
    HikariDataSource open() {
        HikariDataSource source = ProjectionDatabase.open(SERVER.url(), SERVER.user(), "", 2);
        // The server and its tables outlive a test.
        new ProjectionTables(new JdbcTemplate(source)).clear();
        return source;
    }

    @Test
    void metadataChangesAreWrittenToPostgres() throws Exception {
        try (HikariDataSource source = open();
                var log = new LocalMetadataLog(Clock.system(), 1)) {
            List<ProjectionUpdate> changes = new ArrayList<>();
            log.listen(new Recorder(changes));
            log.start();
            log.propose(new CreateCluster(), "User:ann").get();
            var edit = new ConfigEdit("share.paused", ConfigEdit.Operation.SET, "true");
            for (String unstorable : List.of("g".repeat(600), "a\0b")) {
                log.propose(
                                new AlterConfigs(
                                        ConfigResource.group(unstorable), List.of(edit), false),
                                "User:ann")
                        .get();
            }

            ProjectionDatabase.writer(source, 100).write(changes, 0);
            assertThat(new HistoryTable(source).lines(HistoryQuery.newest(9)))
                    .anySatisfy(line -> assertThat(line.kind()).isEqualTo("CLUSTER_CREATED"))
                    .filteredOn(line -> line.kind().equals("HISTORY_GAP"))
                    .hasSize(1);
        }
    }

    private record Recorder(List<ProjectionUpdate> changes) implements MetadataLog.Listener {

        @Override
        public void onApplied(MetadataEntry entry, MetadataImage before, MetadataImage after) {
            changes.add(new ProjectionUpdate.Applied(entry, before, after));
        }

        @Override
        public void onSnapshot(MetadataImage image) {}

        @Override
        public void onLeadership(boolean isLeader) {}
    }
}
