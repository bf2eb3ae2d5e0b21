package io.taffrail.cli.connector;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.cli.Captured;
import java.io.IOException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class PipelineCommandsTest {

    private static final String SINK = "sink orders postgres://app@db/shop";
    private static final String CHECK = "PUT /taffrail/sink/validate";

    @AutoClose
    private final RecordedWorker worker =
            new RecordedWorker()
                    .knows(
                            "GET /connector-plugins?connectorsOnly=false",
"""
[{"class":"io.taffrail.connect.TableRow"},{"class":"io.debezium.connector.jdbc.JdbcSinkConnector"},{"class":"io.debezium.connector.postgresql.PostgresConnector"}]
""")
                    .knows(
                            CHECK,
                            "{\"setting\":\"{}\",\"columns\":\"{}\",\"records\":1,\"mismatches\":[]}");

    PipelineCommandsTest() throws IOException {}

    private Captured run(String line) {
        return Captured.run(worker.words(line.split(" ")));
    }

    @ParameterizedTest
    @ValueSource(strings = {SINK, "source postgres://app@db/shop orders"})
    void onlyThePlanOfADryRunIsApplied(String command) {
        String id =
                run(command + " --dry-run --format json")
                        .json()
                        .getFirst()
                        .get("plan_id")
                        .asString();

        assertThat(run(command + " -c tasks.max=2 --plan-id " + id).exitCode()).isNotZero();
        assertThat(worker.changes()).isEmpty();
        assertThat(run(command + " --plan-id " + id).output()).contains("created ");
        assertThat(worker.changes()).hasSize(1);
    }

    @Test
    void aDryRunPrintsAConnectorFileWithoutItsPassword() {
        ConnectorFile file =
                ConnectorFile.parse(
                        "output", run(SINK + " --dry-run -c connection.password=hunter2").output());

        assertThat(file.name()).isEqualTo("orders-postgres");
        assertThat(file.config())
                .containsEntry("connection.password", "(hidden)")
                .containsEntry("schema.evolution", "basic");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
"""
sink orders postgres://app:hunter2@db/shop | PGPASSWORD
sink orders postgres://app@db/shop?password=hunter2 | PGPASSWORD
sink orders s3://key:hunter2@lake | not supported
sink orders s3://lake --catalog https://a:hunter2@catalog | without credentials
sink orders postgres://app@db/shop?ssl=1 | sslmode
sink orders postgres://app@db/shop --table a;b | is invalid
sink orders postgres://app@db/shop --s3-region r | only to Iceberg
sink orders s3://lake | --catalog
sink orders file:///lake | connector install iceberg
source postgres://app@db/shop a,b | with spaces
""")
    void invalidInputNamesItsRemedy(String command, String remedy) {
        assertThat(run(command).output()).contains(remedy).doesNotContain("hunter2");
        assertThat(worker.changes()).isEmpty();
    }

    @Test
    void aSampleThatDoesNotFitNeedsDeadLetters() {
        worker.knows(
                CHECK,
                "{\"setting\":\"{}\",\"columns\":\"{}\",\"records\":2,\"mismatches\":[\"Offset 1\"]}");

        assertThat(run(SINK).output()).contains("1 of 2", "Offset 1", "--dead-letter");
        assertThat(worker.changes()).isEmpty();
        assertThat(run(SINK + " --dead-letter").exitCode()).isZero();
    }

    @Test
    void aPollHasFewerRecordsIfTheyAreLarge() {
        assertThat(run(SINK + " --dry-run").output()).doesNotContain("max.poll.records");
        worker.knows(
                CHECK, "{\"setting\":\"{}\",\"columns\":\"{}\",\"largest_record_bytes\":2000000}");

        assertThat(ConnectorFile.parse("output", run(SINK + " --dry-run").output()).config())
                .containsEntry("consumer.override.max.poll.records", "4");
    }

    @Test
    void aRepeatedCommandKeepsThePasswordButNeverMovesToAnotherTable() {
        run(SINK + " -c connection.password=hunter2");
        worker.knows(
                "GET /connectors/orders-postgres/config",
                worker.changes().getFirst().split(" ", 3)[2]);

        assertThat(run(SINK + " --table other").output()).contains("another --name");
        assertThat(run(SINK + " --dead-letter").output()).contains("changed orders-postgres");
        assertThat(worker.changes())
                .hasSize(2)
                .allMatch(each -> each.contains("\"connection.password\""));
    }

    @Test
    void aResyncIsASettingThatARepeatedCommandKeeps() {
        String source = "source postgres://app@db/shop orders crm.people";
        run(source);
        storeLastChange();

        assertThat(run("resync shop person").output()).contains("crm.people, public.orders");
        assertThat(run("resync shop people --dry-run").output()).contains("would copy crm.people");
        assertThat(worker.changes()).hasSize(1);
        assertThat(run("resync shop people").output()).contains("will copy crm.people again");
        storeLastChange();
        run(source + " -c max.batch.size=10");

        assertThat(worker.changes().getLast())
                .contains("max.batch.size", "\"taffrail.resync.crm.people\"")
                .doesNotContain("resync.public.orders", "\"taffrail.resync\"");
    }

    private void storeLastChange() {
        worker.knows("GET /connectors/shop/config", worker.changes().getLast().split(" ", 3)[2]);
    }

    @Test
    void aDeletedConnectorsPositionIsUsedOnlyOnRequest() {
        worker.knows(
                CHECK, "{\"setting\":\"{}\",\"columns\":\"{}\",\"records\":0,\"resumed\":true}");

        assertThat(run(SINK).output()).contains("--resume");
        assertThat(run(SINK + " --resume --key id").exitCode()).isZero();
        assertThat(worker.changes().getFirst()).contains("keys.match\":\"false");
    }
}
