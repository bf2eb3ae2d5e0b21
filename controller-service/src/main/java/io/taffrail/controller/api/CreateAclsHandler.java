package io.taffrail.controller.api;

import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.ControllerCommand.AddAcls;
import io.taffrail.controller.decide.AclRules;
import io.taffrail.kernel.access.Acl;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.protocol.api.AclMessages;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateAclsRequestData.AclCreation;
import org.apache.kafka.common.message.CreateAclsResponseData;
import org.apache.kafka.common.message.CreateAclsResponseData.AclCreationResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.jspecify.annotations.Nullable;

/**
 * CreateAcls 1–3 (KIP-140, KIP-290 prefixes, KIP-373 users as resources). An invalid ACL is
 * rejected individually; the others are added atomically.
 */
final class CreateAclsHandler implements ApiHandler {

    private static final long TIMEOUT_MS = 30_000;

    private final Proposer proposer;

    CreateAclsHandler(Proposer proposer) {
        this.proposer = proposer;
    }

    @Override
    public ApiRange range() {
        return ApiRange.of(ApiKeys.CREATE_ACLS, 1, 3);
    }

    @Override
    public void handle(Exchange exchange) {
        var request = exchange.request(CreateAclsRequestData.class);
        List<Acl> acls = new ArrayList<>();
        List<@Nullable ResponseError> rejections = new ArrayList<>();
        for (AclCreation creation : request.creations()) {
            rejections.add(check(creation, acls));
        }
        proposer.propose(new AddAcls(acls), Proposer.principal(exchange), TIMEOUT_MS)
                .thenAccept(reply -> exchange.respond(response(rejections, reply)));
    }

    /** Returns why the ACL is invalid, or adds it to the list and returns null. */
    private static @Nullable ResponseError check(AclCreation creation, List<Acl> acls) {
        Acl acl;
        try {
            acl = AclMessages.acl(creation);
        } catch (IllegalArgumentException unusable) {
            return ResponseError.of(
                    ErrorCode.INVALID_REQUEST, String.valueOf(unusable.getMessage()));
        }
        Optional<Rejection> rejection = AclRules.rejection(acl);
        if (rejection.isPresent()) {
            return ResponseError.of(rejection.get());
        }
        acls.add(acl);
        return null;
    }

    private static CreateAclsResponseData response(
            List<@Nullable ResponseError> rejections, CommandReply reply) {
        ResponseError ofOthers = ResponseError.of(reply);
        var response = new CreateAclsResponseData();
        for (ResponseError rejection : rejections) {
            ResponseError verdict = rejection == null ? ofOthers : rejection;
            response.results()
                    .add(
                            new AclCreationResult()
                                    .setErrorCode(verdict.code())
                                    .setErrorMessage(verdict.message()));
        }
        return response;
    }
}
