package io.taffrail.gateway.dashboard.rest;

import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.taffrail.gateway.access.CallerPermissions;
import io.taffrail.kernel.access.AccessDecision;
import io.taffrail.kernel.access.Acl;
import io.taffrail.kernel.access.Caller;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.Principal;
import io.taffrail.kernel.access.ResourceKind;
import java.util.List;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Explains whether a user is authorized for an operation. */
@RestController
@RequestMapping(path = "/ui/v1", produces = "application/json")
@Tag(name = "dashboard")
public final class AccessController {

    private final CallerPermissions permissions;

    public AccessController(CallerPermissions permissions) {
        this.permissions = permissions;
    }

    /**
     * @param why an explanation for display
     * @param acls the deciding ACLs, as {@code User:alice may READ topic orders}; if none decides,
     *     all ACLs of the resource
     */
    public record Answer(boolean isAllowed, String why, List<String> acls) {}

    /** Returns whether a user is currently authorized, and by which ACLs. */
    @GetMapping("/access")
    Answer access(
            @Parameter(description = "the user name as in an ACL, without the User: prefix")
                    @RequestParam
                    String user,
            @RequestParam Operation operation,
            @RequestParam ResourceKind type,
            @Parameter(description = "the resource name; not needed for the cluster")
                    @RequestParam(defaultValue = ResourceKind.CLUSTER_NAME)
                    String name,
            @Parameter(description = "the IP address that the user's requests come from")
                    @RequestParam(defaultValue = "127.0.0.1")
                    String host) {
        AccessDecision verdict =
                permissions
                        .rules()
                        .decide(new Caller(Principal.user(user), host), operation, type, name);
        return new Answer(
                verdict.isAllowed(),
                why(verdict),
                verdict.acls().stream().map(AccessController::describe).toList());
    }

    private static String why(AccessDecision verdict) {
        return switch (verdict.reason()) {
            case NO_AUTHORIZER -> "No authorizer is configured: all operations are allowed.";
            case SUPER_USER -> "ACLs do not apply to super users (super.users).";
            case NO_ACL ->
                    verdict.isAllowed()
                            ? "The resource has no ACLs, and allow.everyone.if.no.acl.found is true."
                            : "The resource has no ACLs.";
            case DENIED -> "An ACL denies it, and deny takes precedence over allow.";
            case ALLOWED -> "An ACL allows it.";
            case NOT_ALLOWED -> "No ACL allows it.";
        };
    }

    private static String describe(Acl acl) {
        String resource =
                acl.resource().kind() == ResourceKind.CLUSTER
                        ? "the cluster"
                        : "%s %s%s"
                                .formatted(
                                        acl.resource().kind(),
                                        acl.resource().name(),
                                        acl.resource().isPrefix() ? "…" : "");
        String from = acl.host().equals("*") ? "" : " from " + acl.host();
        return "%s %s %s %s%s"
                .formatted(
                        acl.principal(),
                        acl.isAllowed() ? "may" : "denied",
                        acl.operation(),
                        resource,
                        from);
    }
}
