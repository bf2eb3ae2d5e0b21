package io.taffrail.systemtest.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.http.route.RouteTable;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Fails for a new administrative route that the audit trail does not record. */
class AuditCoverageTest {

    /** The controller records these as changes of the metadata. */
    private static final Pattern METADATA_ROUTES =
            Pattern.compile(
                    "\\w+ /v3/clusters/[^/]+/(acls.*|users/.*|user-groups/.*|account/password|api-keys.*|quotas:alter|losses:dismiss|erasures|broker.*|leader-elections|rebalance|topics|topics/[^/]+|topics/.*/(configs.*|reassignment)|topic-definitions.*)");

    /**
     * They write or read records, or change nothing. The controller records webhooks and the
     * settings of a queue.
     */
    private static final Pattern DATA_ROUTES =
            Pattern.compile(
                    "(?!DELETE .*/queues/|POST .*/dismiss$|POST .*/(queues|webhooks)/[^/]+/replay$)\\w+ /(topics|consumers|compatibility)/.*|POST /(tokens|transactions|(subjects|inbound)/[^/]+)|\\w+ /ui/v1/(sql|session|topics/.*/follow)|POST /v3/.*/records(:batch)?");

    @Test
    void everyAdministrativeRouteIsAudited() {
        assertThat(
                        RouteTable.all().stream()
                                .filter(route -> !Set.of("GET", "*").contains(route.method()))
                                .filter(route ->
                                        Stream.of(METADATA_ROUTES, DATA_ROUTES)
                                                .noneMatch(each ->
                                                        each.matcher(
                                                                        route.method()
                                                                                + " "
                                                                                + route.pattern())
                                                                .matches())))
                .containsExactlyInAnyOrderElementsOf(
                        RouteTable.all().stream().filter(route -> route.audit() != null).toList());
    }
}
