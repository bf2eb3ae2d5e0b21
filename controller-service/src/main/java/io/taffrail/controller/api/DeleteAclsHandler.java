package io.taffrail.controller.api;

import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.CommandReply.AclsRemoved;
import io.taffrail.controller.command.ControllerCommand.RemoveAcls;
import io.taffrail.kernel.access.Acl;
import io.taffrail.kernel.access.AclFilter;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.protocol.api.AclMessages;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.message.DeleteAclsRequestData.DeleteAclsFilter;
import org.apache.kafka.common.message.DeleteAclsResponseData;
import org.apache.kafka.common.message.DeleteAclsResponseData.DeleteAclsFilterResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.jspecify.annotations.Nullable;

/**
 * DeleteAcls 1–3 (KIP-140, KIP-290 prefixes, KIP-373 users as resources). The filters are evaluated
 * when the command is applied, so that no matching ACL created before then remains.
 */
final class DeleteAclsHandler implements ApiHandler {

    private static final long TIMEOUT_MS = 30_000;

    private final Proposer proposer;

    DeleteAclsHandler(Proposer proposer) {
        this.proposer = proposer;
    }

    @Override
    public ApiRange range() {
        return ApiRange.of(ApiKeys.DELETE_ACLS, 1, 3);
    }

    @Override
    public void handle(Exchange exchange) {
        var request = exchange.request(DeleteAclsRequestData.class);
        List<AclFilter> filters = new ArrayList<>();
        List<@Nullable ResponseError> rejections = new ArrayList<>();
        for (DeleteAclsFilter filter : request.filters()) {
            try {
                filters.add(AclMessages.filter(filter));
                rejections.add(null);
            } catch (IllegalArgumentException unusable) {
                rejections.add(
                        ResponseError.of(
                                ErrorCode.INVALID_REQUEST, String.valueOf(unusable.getMessage())));
            }
        }
        proposer.propose(new RemoveAcls(filters), Proposer.principal(exchange), TIMEOUT_MS)
                .thenAccept(reply -> exchange.respond(response(rejections, reply)));
    }

    private static DeleteAclsResponseData response(
            List<@Nullable ResponseError> rejections, CommandReply reply) {
        Iterator<List<Acl>> removed =
                reply instanceof AclsRemoved done ? done.byFilter().iterator() : null;
        ResponseError ofOthers = ResponseError.of(reply);
        var response = new DeleteAclsResponseData();
        for (ResponseError rejection : rejections) {
            ResponseError error = rejection == null ? ofOthers : rejection;
            var result =
                    new DeleteAclsFilterResult()
                            .setErrorCode(error.code())
                            .setErrorMessage(error.message());
            if (rejection == null && removed != null) {
                removed.next().forEach(acl -> result.matchingAcls().add(AclMessages.deleted(acl)));
            }
            response.filterResults().add(result);
        }
        return response;
    }
}
