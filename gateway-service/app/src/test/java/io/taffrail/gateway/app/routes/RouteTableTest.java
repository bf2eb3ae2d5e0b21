package io.taffrail.gateway.app.routes;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.app.MemoryGateway;
import io.taffrail.gateway.http.route.Route;
import io.taffrail.gateway.http.route.RouteServlet;
import io.taffrail.gateway.http.route.RouteTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.boot.web.servlet.ServletRegistrationBean;
import org.springframework.web.servlet.handler.AbstractUrlHandlerMapping;
import org.springframework.web.servlet.mvc.method.RequestMappingInfo;
import org.springframework.web.servlet.mvc.method.RequestMappingInfoHandlerMapping;

/** Every route that the gateway serves is in the route table. */
class RouteTableTest {

    private record Mapped(String method, String pattern) {}

    private static MemoryGateway gateway;

    @BeforeAll
    static void start() {
        gateway = MemoryGateway.start(Map.of());
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    @Test
    void everyRouteOfSpringHasARow() {
        var routes = new ArrayList<Mapped>();
        gateway.beans(RequestMappingInfoHandlerMapping.class)
                .forEach(mapping ->
                        mapping.getHandlerMethods()
                                .keySet()
                                .forEach(info -> routes.addAll(routes(info))));
        gateway.beans(AbstractUrlHandlerMapping.class)
                .forEach(mapping ->
                        mapping.getHandlerMap()
                                .keySet()
                                .forEach(pattern -> routes.add(new Mapped("GET", pattern))));

        assertThat(routes).hasSizeGreaterThan(80);
        assertThat(withoutRow(routes)).isEmpty();
    }

    private static List<Mapped> routes(RequestMappingInfo info) {
        var methods = new TreeSet<String>();
        info.getMethodsCondition().getMethods().forEach(method -> methods.add(method.name()));
        if (methods.isEmpty()) {
            methods.add("*");
        }
        return info.getPatternValues().stream()
                .flatMap(pattern -> methods.stream().map(method -> new Mapped(method, pattern)))
                .toList();
    }

    private static List<Mapped> withoutRow(List<Mapped> routes) {
        return routes.stream()
                .filter(route -> RouteTable.of(route.method(), route.pattern()) == null)
                .toList();
    }

    @Test
    void theServletsHaveExactlyTheHandlersOfTheTable() {
        var supplied = new TreeSet<String>();
        for (ServletRegistrationBean<?> each : gateway.beans(ServletRegistrationBean.class)) {
            if (each.getServlet() instanceof RouteServlet servlet) {
                supplied.addAll(servlet.handlerNames());
            }
        }
        assertThat(RouteTable.all().stream().map(Route::handler).filter(Objects::nonNull))
                .hasSameElementsAs(supplied);
    }

    @Test
    void thereIsNoOtherServlet() {
        assertThat(gateway.servletPaths())
                .as("a servlet asks for rights itself, and its routes have rows here")
                .containsExactlyInAnyOrder(
                        "/",
                        "/topics",
                        "/topics/*",
                        "/consumers",
                        "/consumers/*",
                        "/transactions",
                        "/inbound/*",
                        "/subjects",
                        "/subjects/*",
                        "/schemas",
                        "/schemas/*",
                        "/config",
                        "/config/*",
                        "/mode",
                        "/mode/*",
                        "/compatibility",
                        "/compatibility/*",
                        "/contexts",
                        "/contexts/*",
                        "/v1/metadata",
                        "/v1/metadata/*",
                        "/ws",
                        "/ui/v1/live");
    }
}
