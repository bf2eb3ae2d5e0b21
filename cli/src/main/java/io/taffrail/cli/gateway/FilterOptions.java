package io.taffrail.cli.gateway;

import io.taffrail.cli.command.CommandFailure;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that select which records a queue, webhook or target delivers, and how fast. */
final class FilterOptions {

    @Option(
            names = "--filter",
            paramLabel = "CONDITION",
            description =
                    "Deliver only matching records, such as '/status in (paid, shipped)', and finish the others. If repeated, records must match all conditions. It replaces the current filter.")
    private @Nullable List<String> conditions;

    @Option(names = "--no-filter", description = "Remove the filter.")
    private boolean removesFilter;

    @Option(
            names = "--rate-limit",
            paramLabel = "N",
            description =
                    "The maximum number of records per second, such as 0.5. 0 removes the limit.")
    private @Nullable BigDecimal rateLimit;

    /** The fields of the request. */
    Map<String, Object> body() {
        if (removesFilter && conditions != null) {
            throw new CommandFailure(
                    "--no-filter removes the filter that --filter sets. Specify only one of them.");
        }
        Map<String, Object> body = new HashMap<>();
        if (removesFilter || conditions != null) {
            body.put("filter", conditions == null ? List.of() : conditions);
        }
        if (rateLimit != null) {
            body.put("rate_limit", rateLimit);
        }
        return body;
    }
}
