package io.taffrail.systemtest.manual;

import static java.util.Comparator.comparing;

import io.taffrail.gateway.http.route.Route;
import io.taffrail.gateway.http.route.RouteRequirement;
import io.taffrail.gateway.http.route.RouteTable;
import java.io.IOException;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class RoutesPageTest {

    @Test
    void thePageListsEveryRouteWithItsPermission() throws IOException {
        var table =
                new StringBuilder(
                        "| Path | Method | Permission | Query parameters | Audit event |\n|---|---|---|---|---|\n");
        RouteTable.all().stream()
                .filter(RoutesPageTest::isEndpoint)
                .sorted(comparing(Route::pattern).thenComparing(Route::method))
                .forEach(route ->
                        table.append(
                                "| `%s` | %s | %s | %s | %s |\n"
                                        .formatted(
                                                route.pattern(),
                                                route.method(),
                                                permission(route.requirement()),
                                                route.parameters().stream()
                                                        .map(name -> "`" + name + "`")
                                                        .collect(Collectors.joining(", ")),
                                                route.audit() == null
                                                        ? ""
                                                        : "`" + route.audit().kind() + "`")));
        Manual.assertTables("reference/http-routes.md", Map.of("routes", table.toString()));
    }

    /** The rows for all methods only produce error responses. */
    private static boolean isEndpoint(Route route) {
        return !route.method().equals("*");
    }

    private static String permission(RouteRequirement need) {
        return switch (need) {
            case RouteRequirement.Public _ -> "None";
            case RouteRequirement.Authenticated _ -> "Any authenticated user";
            case RouteRequirement.Permission(var operation, var _, var variable)
                    when variable == null ->
                    operation + " on the cluster";
            case RouteRequirement.Permission(var operation, var _, var variable) ->
                    "%s on `{%s}`".formatted(operation, variable);
            case RouteRequirement.Filtered(var operation, var kind) ->
                    "Results are filtered by %s on each %s".formatted(operation, noun(kind));
            case RouteRequirement.InBody(var operation, var kind) ->
                    kind.name().equals("CLUSTER")
                            ? operation + " on the resources in the request"
                            : "%s on each %s in the request".formatted(operation, noun(kind));
        };
    }

    private static String noun(Enum<?> kind) {
        return kind.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
