package io.taffrail.gateway.rest;

import io.taffrail.gateway.http.DryRunResult;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.http.ProxyErrors;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What servlets of our own have in common: exceptions become answers. */
final class ServletAnswers {

    private static final Logger LOG = LoggerFactory.getLogger(ServletAnswers.class);

    private ServletAnswers() {}

    /** Answers a request. */
    @FunctionalInterface
    interface Door {
        void answer(HttpCall call) throws IOException, InterruptedException, ServletException;
    }

    static void answer(HttpServletRequest request, HttpServletResponse response, Door door)
            throws IOException {
        HttpCall call;
        try {
            call = new HttpCall(request, response);
        } catch (ProblemException e) {
            // The address cannot be decoded.
            ProxyErrors.answerByPath(request, response, e.problem());
            return;
        }
        try {
            door.answer(call);
        } catch (DryRunResult result) {
            call.json(200, result.toJson());
        } catch (ProblemException e) {
            answer(call, e.problem());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            answer(call, Problem.overloaded("the gateway is shutting down"));
        } catch (IncompleteAnswer e) {
            LOG.warn("{} {} was aborted: {}", call.method(), call.path(), e.getMessage());
            throw e;
        } catch (IOException e) {
            // The client has gone, so the failure cannot be reported.
            LOG.debug("{} {} ended: {}", call.method(), call.path(), e.toString());
        } catch (RuntimeException | ServletException e) {
            LOG.error("{} {} failed", call.method(), call.path(), e);
            answer(
                    call,
                    new Problem(
                            500,
                            500,
                            "internal",
                            "Internal error",
                            "internal error in the gateway; see its log",
                            true));
        }
    }

    private static void answer(HttpCall call, Problem problem) throws IOException {
        ProxyErrors.answerByPath(call.request(), call.response(), problem);
    }

    static void allow(HttpCall call, String... methods) {
        for (String method : methods) {
            boolean isHeadForGet = method.equals("GET") && call.method().equals("HEAD");
            if (method.equals(call.method()) || isHeadForGet) {
                return;
            }
        }
        String allowed = String.join(", ", methods);
        call.response().setHeader("Allow", allowed);
        throw new ProblemException(
                new Problem(
                        405,
                        405,
                        "method-not-allowed",
                        "Method not allowed",
                        call.method() + " is not allowed on this resource: use " + allowed,
                        false));
    }
}
