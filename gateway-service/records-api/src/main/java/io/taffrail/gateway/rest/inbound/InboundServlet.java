package io.taffrail.gateway.rest.inbound;

import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.route.RouteMatch;
import io.taffrail.gateway.http.route.RouteServlet;
import io.taffrail.gateway.inbound.InboundResult;
import io.taffrail.gateway.inbound.SenderResponse;
import io.taffrail.kernel.access.AccessImage;
import io.taffrail.protocol.access.ClientQuotas;
import java.io.IOException;

/** Serves {@code /inbound/{endpoint}}, where the sender's secret replaces a user's credentials. */
public final class InboundServlet extends RouteServlet {
    private static final long serialVersionUID = 1L;

    private final transient InboundServices services;
    private final transient InboundIndex index;
    private final transient StrangerLimits limits;
    private final transient ClientQuotas rates = new ClientQuotas(() -> AccessImage.EMPTY);

    public InboundServlet(InboundServices services, InboundIndex index, StrangerLimits limits) {
        this.services = services;
        this.index = index;
        this.limits = limits;
        on("inbound.deliver", this::deliver);
        on("inbound.check", this::check);
    }

    private void deliver(HttpCall call, RouteMatch path) throws IOException, InterruptedException {
        new InboundDelivery(call, find(call, path), services, index, limits, rates).run();
    }

    /** Some senders test a URL with GET or HEAD, unsigned, before they accept it. */
    private void check(HttpCall call, RouteMatch path) throws IOException, InterruptedException {
        call.response().setHeader("Allow", "POST");
        InboundDelivery.respond(
                call,
                SenderResponse.toCheck(
                        find(call, path).config().sender(), call.request().getQueryString()));
    }

    private InboundIndex.Entry find(HttpCall call, RouteMatch path) throws InterruptedException {
        InboundIndex.Entry entry = index.find("/inbound/" + path.get("endpoint"));
        if (entry == null) {
            services.onResult().accept(InboundResult.Outcome.UNKNOWN);
            limits.delayRejection(call);
            throw InboundDelivery.unknownUrl();
        }
        return entry;
    }
}
