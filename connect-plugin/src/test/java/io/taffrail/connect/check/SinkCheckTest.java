package io.taffrail.connect.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.connect.MemoryRegistry;
import io.taffrail.connect.registry.RegistryLink;
import io.taffrail.connect.registry.StoredRecords;
import io.taffrail.connect.table.Destination;
import io.taffrail.connect.table.Destination.Table;
import io.taffrail.connect.table.RowSettings;
import io.taffrail.connect.type.ColumnType.Fields;
import io.taffrail.connect.type.Dialect;
import io.taffrail.connect.type.TypeNotation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;

class SinkCheckTest {

    private record Known(Dialect dialect, Optional<Table> read) implements Destination {}

    private static SinkCheck.Result check(
            String table, boolean isResumed, Map<String, String> chosen, String... values) {
        var destination =
                new Known(
                        Dialect.ICEBERG,
                        Optional.ofNullable(table)
                                .map(types ->
                                        new Table(TypeNotation.parse(types), Set.of(), Set.of())));
        List<SinkRecord> records =
                Stream.of(values)
                        .map(each ->
                                new SinkRecord(
                                        "orders",
                                        0,
                                        null,
                                        null,
                                        null,
                                        MemoryRegistry.bytes(each),
                                        0))
                        .toList();
        return new SinkCheck(
                        destination,
                        new StoredRecords(new RegistryLink(Map.of())),
                        new TopicSample(records, isResumed))
                .run(new RowSettings(Fields.NONE, List.of(), true, true), chosen);
    }

    @Test
    void theWholeSampleAndTheUserChooseTheTypes() {
        SinkCheck.Result result =
                check(
                        null,
                        false,
                        Map.of("items.price", "decimal(38,2)"),
                        "{'total':7,'items':[{'price':1}]}",
                        "{'total':12.5,'none':null}");

        assertThat(result.columns())
                .isEqualTo(result.setting())
                .isEqualTo(
                        "{\"total\":\"decimal(38,9)\",\"items\":[{\"price\":\"decimal(38,2)\"}]}");
        assertThat(result.mismatches()).isEqualTo(List.of());
    }

    @Test
    void onlyTheRecordsThatDoNotFitAreReported() {
        assertThat(check(null, false, Map.of(), "{'a':1}", "{'a;':1}", "text").mismatches())
                .hasSize(2);
    }

    @Test
    void aChosenTypeIsNeverIgnored() {
        assertThatThrownBy(() -> check("{\"total\":\"long\"}", true, Map.of("total", "decimal")))
                .hasMessageContaining("Alter the table");
        assertThatThrownBy(() -> check(null, false, Map.of("total", "money")))
                .hasMessageContaining("money is unknown");
    }

    @Test
    void aNewTableDoesNotInheritAPosition() {
        assertThatThrownBy(() -> check(null, true, Map.of()))
                .hasMessageContaining("another --name");
    }
}
