package io.taffrail.protocol.api;

import io.taffrail.kernel.access.AccessRules;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.protocol.errors.KafkaErrorResponse;
import io.taffrail.protocol.link.ControllerLink;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * DescribeAcls, CreateAcls and DeleteAcls, versions 1–3. Without an authorizer they fail with
 * SECURITY_DISABLED, which clients rely on: MirrorMaker then continues without ACLs.
 */
public final class AclHandler implements ApiHandler {

    /** Kafka clients interpret this error as "no authorizer is configured". */
    private static final SecurityDisabledException NO_AUTHORIZER =
            new SecurityDisabledException(
                    "no authorizer is configured, so there are no ACLs and all operations are allowed");

    /** DeleteAcls returns an ACL once for each filter that matches it. */
    private static final int REPEATED_MATCHES_MAX = 20_000;

    private final ApiHandler withAuthorizer;
    private final Supplier<MetadataImage> images;
    private final Supplier<AccessRules> rules;

    private AclHandler(
            ApiHandler withAuthorizer,
            Supplier<MetadataImage> images,
            Supplier<AccessRules> rules) {
        this.images = images;
        this.withAuthorizer = withAuthorizer;
        this.rules = rules;
    }

    /**
     * One handler per API. Changes go to the controller; any node can describe ACLs.
     *
     * @param rules this node's current access rules
     */
    public static List<ApiHandler> all(ControllerLink link, Supplier<AccessRules> rules) {
        return Stream.of(
                        new DescribeAclsHandler(link::image),
                        ForwardingHandler.of(ApiKeys.CREATE_ACLS, 1, 3, link),
                        ForwardingHandler.of(ApiKeys.DELETE_ACLS, 1, 3, link))
                .map(handler -> (ApiHandler) new AclHandler(handler, link::image, rules))
                .toList();
    }

    /** The response to an ACL request if there is no authorizer. */
    public static ApiMessage disabled(short version, ApiMessage request) {
        ApiKeys api = ApiKeys.forId(request.apiKey());
        return Objects.requireNonNull(
                KafkaErrorResponse.of(api, version, request, NO_AUTHORIZER), "a response");
    }

    @Override
    public ApiRange range() {
        return withAuthorizer.range();
    }

    @Override
    public void handle(Exchange exchange) {
        ApiMessage request = exchange.request(ApiMessage.class);
        if (!rules.get().settings().areAclsOn()) {
            exchange.respond(disabled(exchange.version(), request));
        } else if (request instanceof DeleteAclsRequestData delete && matchesTooOften(delete)) {
            exchange.respond(
                    exchange.rejection(
                            new PolicyViolationException(
                                    "the %d filters overlap in more than %d matches: send fewer filters at once"
                                            .formatted(
                                                    delete.filters().size(),
                                                    REPEATED_MATCHES_MAX))));
        } else {
            withAuthorizer.handle(exchange);
        }
    }

    private boolean matchesTooOften(DeleteAclsRequestData request) {
        var acls = images.get().access().acls();
        long matchesLeft = (long) acls.size() + REPEATED_MATCHES_MAX;
        for (var listed : request.filters()) {
            try {
                matchesLeft -= acls.stream().filter(AclMessages.filter(listed)::matches).count();
            } catch (IllegalArgumentException invalid) {
                // It matches nothing, and the controller reports why.
            }
            if (matchesLeft < 0) {
                return true;
            }
        }
        return false;
    }
}
