package io.taffrail.gateway.dashboard.rest;

import static io.taffrail.gateway.http.ProblemException.orProblem;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.dashboard.Channel;
import io.taffrail.gateway.dashboard.Dashboard;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Builds a view for an HTTP request, blocking until it is ready. */
public final class BlockingViews {

    /** Longer than the timeouts of the requests to other nodes. */
    private static final long WAIT_S_MAX = 15;

    private final Dashboard dashboard;

    public BlockingViews(Dashboard dashboard) {
        this.dashboard = dashboard;
    }

    private CompletableFuture<? extends CallResult<?>> view(Channel channel) {
        return dashboard.view(channel, HttpCall.callerOfThread());
    }

    /**
     * @throws ProblemException if the resource does not exist, or no node responds
     */
    <T> T get(Channel channel, Class<T> view) {
        try {
            return view.cast(orProblem(view(channel).get(WAIT_S_MAX, TimeUnit.SECONDS)));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ProblemException(Problem.overloaded("the gateway is shutting down"));
        } catch (TimeoutException e) {
            throw new ProblemException(
                    Problem.overloaded(
                            "the cluster did not respond within " + WAIT_S_MAX + " s: retry"));
        } catch (ExecutionException e) {
            throw new IllegalStateException(
                    "building the view failed for " + channel, e.getCause());
        }
    }
}
