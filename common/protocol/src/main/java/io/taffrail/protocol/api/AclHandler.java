package io.taffrail.protocol.api;

import io.taffrail.kernel.access.AccessRules;
import io.taffrail.protocol.errors.Refusal;
import io.taffrail.protocol.link.ControllerLink;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * What has to do with ACLs, 1–3 each. Without an authorizer there are none, and clients rely on
 * being told so: MirrorMaker goes on without ACLs then.
 */
public final class AclHandler implements ApiHandler {

    /** What Kafka's clients take for "there is none". */
    private static final SecurityDisabledException NO_AUTHORIZER =
            new SecurityDisabledException(
                    "no authorizer is configured, so there are no ACLs and all operations are allowed");

    private final ApiHandler withAuthorizer;
    private final Supplier<AccessRules> rules;

    private AclHandler(ApiHandler withAuthorizer, Supplier<AccessRules> rules) {
        this.withAuthorizer = withAuthorizer;
        this.rules = rules;
    }

    /**
     * One for each API. The controller changes ACLs; every node knows them.
     *
     * @param rules those that hold on this node
     */
    public static List<ApiHandler> all(ControllerLink link, Supplier<AccessRules> rules) {
        return Stream.of(
                        new DescribeAclsHandler(link::image),
                        ForwardingHandler.of(ApiKeys.CREATE_ACLS, 1, 3, link),
                        ForwardingHandler.of(ApiKeys.DELETE_ACLS, 1, 3, link))
                .map(handler -> (ApiHandler) new AclHandler(handler, rules))
                .toList();
    }

    /** The answer to such a request where there is no authorizer. */
    public static ApiMessage disabled(short version, ApiMessage request) {
        ApiKeys api = ApiKeys.forId(request.apiKey());
        return Objects.requireNonNull(
                Refusal.of(api, version, request, NO_AUTHORIZER), "a response");
    }

    @Override
    public ApiRange range() {
        return withAuthorizer.range();
    }

    @Override
    public void handle(Exchange exchange) {
        if (rules.get().settings().areAclsOn()) {
            withAuthorizer.handle(exchange);
        } else {
            exchange.respond(disabled(exchange.version(), exchange.request(ApiMessage.class)));
        }
    }
}
