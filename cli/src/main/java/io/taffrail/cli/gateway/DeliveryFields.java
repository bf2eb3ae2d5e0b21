package io.taffrail.cli.gateway;

import io.taffrail.cli.command.Output;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The text form of the fields of queues, webhooks and targets. */
final class DeliveryFields {

    private static final List<String> STRUCTURED =
            List.of("filter", "header_names", "target_counts", "failing_record");

    private DeliveryFields() {}

    /** One line for each field. If several objects have a field, the first one counts. */
    static String lines(JsonNode... objects) {
        var lines = new LinkedHashMap<String, String>();
        Stream.of(objects)
                .flatMap(JsonNode::propertyStream)
                .filter(each -> each.getValue().isValueNode() || STRUCTURED.contains(each.getKey()))
                .forEach(each ->
                        lines.putIfAbsent(each.getKey(), text(each.getKey(), each.getValue())));
        return Output.linesOf(lines);
    }

    /** Prints a table with these columns, and those for the options that any row uses. */
    static void table(Output output, List<JsonNode> rows, List<Output.Column<JsonNode>> first) {
        List<Output.Column<JsonNode>> columns = new ArrayList<>(first);
        for (String name : List.of("target_counts", "rate_limit", "filter")) {
            if (rows.stream().anyMatch(row -> !text(name, row.path(name)).equals("-"))) {
                columns.add(
                        Output.column(
                                Output.fields(name).getFirst().header(),
                                row -> text(name, row.path(name))));
            }
        }
        output.list(rows, row -> row, columns);
    }

    private static String text(String name, JsonNode value) {
        return name.equals("filter") && value.isNull() ? "invalid" : valueText(name, value);
    }

    static String valueText(String name, JsonNode value) {
        if (value.isObject()) {
            return value.propertyStream()
                    .map(each -> each.getKey() + " " + Output.text(each.getValue()))
                    .collect(Collectors.joining(", "));
        }
        if (value.isArray()) {
            return value.isEmpty()
                    ? "-"
                    : value.valueStream()
                            .map(Output::text)
                            .collect(Collectors.joining(name.equals("filter") ? " and " : ", "));
        }
        return Output.text(value);
    }
}
