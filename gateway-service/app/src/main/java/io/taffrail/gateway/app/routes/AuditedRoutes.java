package io.taffrail.gateway.app.routes;

import io.taffrail.gateway.app.routes.RouteTable.Route;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.PlanRequest;
import io.taffrail.kernel.access.AccessChange.Audit;
import io.taffrail.kernel.access.Caller;
import io.taffrail.kernel.access.HistoryRights;
import io.taffrail.protocol.access.AuditTrail;
import jakarta.servlet.AsyncEvent;
import jakarta.servlet.AsyncListener;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.http.server.PathContainer;
import org.springframework.web.util.pattern.PathPattern;
import org.springframework.web.util.pattern.PathPatternParser;

/** Records the administrative requests whose effect the metadata log does not show. */
public final class AuditedRoutes extends HttpFilter {

    private static final long serialVersionUID = 1L;

    /** The last word is the path variable that names the resource. */
    private static final String ROUTES =
            """
            DELETE /topics/{topic}/queues/{group} OFFSETS_DELETED group
            POST   /subjects/{subject}/versions SCHEMA_REGISTERED subject
            DELETE /subjects/{subject} SCHEMA_DELETED subject
            DELETE /subjects/{subject}/versions/{version} SCHEMA_DELETED subject
            PUT    /config SCHEMA_CONFIG_CHANGED
            DELETE /config SCHEMA_CONFIG_CHANGED
            PUT    /config/{subject} SCHEMA_CONFIG_CHANGED subject
            DELETE /config/{subject} SCHEMA_CONFIG_CHANGED subject
            PUT    /mode SCHEMA_MODE_CHANGED
            DELETE /mode SCHEMA_MODE_CHANGED
            PUT    /mode/{subject} SCHEMA_MODE_CHANGED subject
            DELETE /mode/{subject} SCHEMA_MODE_CHANGED subject
            DELETE /contexts/{context} SCHEMA_CONTEXT_DELETED
            POST   /v3/clusters/{cluster}/stray-logs:adopt STRAY_LOG_ADOPTED
            POST   /v3/clusters/{cluster}/stray-logs:remove STRAY_LOG_REMOVED
            POST   /v3/clusters/{cluster}/quorum/voters VOTER_ADDED
            DELETE /v3/clusters/{cluster}/quorum/voters/{controller} VOTER_REMOVED
            POST   /v3/clusters/{cluster}/members JOIN_ACCEPTED
            POST   /v3/clusters/{cluster}/topics/{topic}/records:delete RECORDS_DELETED topic
            DELETE /v3/clusters/{cluster}/topics/{topic}/partitions/{partition}/transactions/{producer} TRANSACTION_ABORTED topic
            DELETE /v3/clusters/{cluster}/transactions/{transaction} TRANSACTION_ABORTED transaction
            DELETE /v3/clusters/{cluster}/consumer-groups/{group} GROUP_DELETED group
            POST   /v3/clusters/{cluster}/consumer-groups/{group}/offsets:reset OFFSETS_RESET group
            DELETE /v3/clusters/{cluster}/consumer-groups/{group}/offsets/{topic} OFFSETS_DELETED group
            DELETE /v3/clusters/{cluster}/consumer-groups/{group}/offsets/{topic}/partitions/{partition} OFFSETS_DELETED group
            POST   /ui/v1/canary/drill DRILL_STARTED
            POST   /ui/v1/connectors/{cluster} CONNECTOR_CHANGED
            """;

    private record Entry(Route route, PathPattern path, String kind, @Nullable String variable) {}

    private static final List<Entry> ENTRIES = ROUTES.lines().map(AuditedRoutes::entry).toList();

    private final transient AuditTrail trail;

    public AuditedRoutes(AuditTrail trail) {
        this.trail = trail;
    }

    private static Entry entry(String line) {
        List<String> words = List.of(line.split(" +"));
        return new Entry(
                new Route(words.get(0), words.get(1)),
                PathPatternParser.defaultInstance.parse(words.get(1)),
                words.get(2),
                words.size() > 3 ? words.get(3) : null);
    }

    public static List<Route> all() {
        return ENTRIES.stream().map(Entry::route).toList();
    }

    @Override
    protected void doFilter(
            HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        Audit audit = auditOf(request);
        if (audit == null) {
            chain.doFilter(request, response);
            return;
        }
        var outcome = new Outcome(request, response, HttpCall.caller(request).caller(), audit);
        try {
            chain.doFilter(request, response);
        } catch (IOException clientLeft) {
            outcome.record();
            throw clientLeft;
        }
        if (request.isAsyncStarted()) {
            request.getAsyncContext().addListener(outcome);
        } else {
            outcome.record();
        }
    }

    private static @Nullable Audit auditOf(HttpServletRequest request) {
        String uri = request.getRequestURI();
        if (request.getMethod().equals("GET")
                || (uri.startsWith("/topics/") && !request.getMethod().equals("DELETE"))
                || uri.startsWith("/consumers/")) {
            return null;
        }
        // Spring drops what follows a semicolon, but the schema registry keeps it in the name.
        Audit audit = auditOf(request, DestructiveRoutes.routePath(uri));
        return audit == null && uri.contains(";")
                ? auditOf(request, DestructiveRoutes.routePath(uri.replace(";", "%3B")))
                : audit;
    }

    private static @Nullable Audit auditOf(
            HttpServletRequest request, @Nullable PathContainer path) {
        String uri = request.getRequestURI();
        for (Entry entry : ENTRIES) {
            var match =
                    path == null || !entry.route().method().equals(request.getMethod())
                            ? null
                            : entry.path().matchAndExtract(path);
            if (match != null) {
                String query = request.getQueryString();
                var details =
                        Map.of(
                                "request",
                                request.getMethod()
                                        + " "
                                        + uri
                                        + (query == null ? "" : "?" + query));
                String variable = entry.variable();
                if (variable == null) {
                    return new Audit(entry.kind(), "CLUSTER", "", null, details);
                }
                String type = variable.toUpperCase(Locale.ROOT);
                String name = match.getUriVariables().getOrDefault(variable, "");
                return new Audit(
                        entry.kind(), type, name, HistoryRights.topicOf(type, name), details);
            }
        }
        return null;
    }

    private final class Outcome implements AsyncListener {
        private final HttpServletRequest request;
        private final HttpServletResponse response;
        private final Caller caller;
        private final Audit audit;

        Outcome(
                HttpServletRequest request,
                HttpServletResponse response,
                Caller caller,
                Audit audit) {
            this.request = request;
            this.response = response;
            this.caller = caller;
            this.audit = audit;
        }

        void record() {
            if (response.getStatus() / 100 == 2 && !PlanRequest.changedNothing(request)) {
                String subject = PlanRequest.target(request);
                trail.record(caller, subject == null ? audit : ofSubject(subject));
            }
        }

        private Audit ofSubject(String subject) {
            String topic = HistoryRights.topicOf("SUBJECT", subject);
            return new Audit(audit.kind(), "SUBJECT", subject, topic, audit.details());
        }

        @Override
        public void onComplete(AsyncEvent event) {
            record();
        }

        @Override
        public void onTimeout(AsyncEvent event) {}

        @Override
        public void onError(AsyncEvent event) {}

        @Override
        public void onStartAsync(AsyncEvent event) {}
    }
}
