package io.taffrail.standalone.manual;

import static java.util.Comparator.comparing;

import io.taffrail.gateway.app.routes.Need;
import io.taffrail.gateway.app.routes.RouteTable;
import io.taffrail.gateway.app.routes.RouteTable.Route;
import java.io.IOException;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RoutesPageTest {

    @Test
    void thePageListsEveryRouteWithItsPermission() throws IOException {
        var table = new StringBuilder("| Path | Method | Permission |\n|---|---|---|\n");
        RouteTable.all().entrySet().stream()
                .filter(row -> isEndpoint(row.getKey()))
                .sorted(
                        Map.Entry.comparingByKey(
                                comparing(Route::pattern).thenComparing(Route::method)))
                .forEach(row ->
                        table.append(
                                "| `%s` | %s | %s |\n"
                                        .formatted(
                                                row.getKey().pattern(),
                                                row.getKey().method(),
                                                permission(row.getValue()))));

        Manual.assertTables("reference/http-routes.md", Map.of("routes", table.toString()));
    }

    /** The rows for all methods only produce error responses. */
    private static boolean isEndpoint(Route route) {
        return !route.method().equals("*");
    }

    private static String permission(Need need) {
        return switch (need) {
            case Need.Nothing _ -> "None";
            case Need.User _ -> "Any authenticated user";
            case Need.Right(var operation, var _, var variable) when variable == null ->
                    operation + " on the cluster";
            case Need.Right(var operation, var _, var variable) ->
                    "%s on `{%s}`".formatted(operation, variable);
            case Need.Listed(var operation, var kind) ->
                    "Results are filtered by %s on each %s".formatted(operation, noun(kind));
            case Need.InBody(var operation, var kind) ->
                    kind.name().equals("CLUSTER")
                            ? operation + " on the resources in the request"
                            : "%s on each %s in the request".formatted(operation, noun(kind));
        };
    }

    private static String noun(Enum<?> kind) {
        return kind.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
