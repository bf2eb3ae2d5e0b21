package io.taffrail.gateway.app.routes;

import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.PlanRequest;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.http.ProxyErrors;
import io.taffrail.gateway.http.route.RequestRules;
import io.taffrail.gateway.http.route.Route;
import io.taffrail.gateway.http.route.RouteMatch;
import io.taffrail.kernel.access.AccessChange.Audit;
import io.taffrail.kernel.access.Caller;
import io.taffrail.kernel.access.HistoryPermissions;
import io.taffrail.protocol.access.AuditTrail;
import jakarta.servlet.AsyncEvent;
import jakarta.servlet.AsyncListener;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Validates each request against the route table, and records the administrative requests whose
 * effect the metadata log does not show.
 */
public final class RouteFilter extends HttpFilter {

    private static final long serialVersionUID = 1L;

    private final transient AuditTrail trail;

    public RouteFilter(AuditTrail trail) {
        this.trail = trail;
    }

    @Override
    protected void doFilter(
            HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        RouteMatch match;
        try {
            match = RequestRules.check(request, response);
        } catch (ProblemException e) {
            ProxyErrors.respondByPath(request, response, e.problem());
            return;
        }
        Audit audit = match == null ? null : auditOf(request, match);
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

    private static @Nullable Audit auditOf(HttpServletRequest request, RouteMatch match) {
        Route.Audited audited = match.route().audit();
        if (audited == null) {
            return null;
        }
        String query = request.getQueryString();
        String target = request.getRequestURI() + (query == null ? "" : "?" + query);
        var details = Map.of("request", request.getMethod() + " " + target);
        String variable = audited.variable();
        if (variable == null) {
            return new Audit(audited.kind(), "CLUSTER", "", null, details);
        }
        String type = variable.toUpperCase(Locale.ROOT);
        String name = match.get(variable);
        return new Audit(
                audited.kind(), type, name, HistoryPermissions.topicOf(type, name), details);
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
            String topic = HistoryPermissions.topicOf("SUBJECT", subject);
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
