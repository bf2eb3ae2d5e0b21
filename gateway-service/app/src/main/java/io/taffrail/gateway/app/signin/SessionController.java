package io.taffrail.gateway.app.signin;

import io.swagger.v3.oas.annotations.tags.Tag;
import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.clusterclient.ClusterMetadata;
import io.taffrail.gateway.dashboard.connect.ConnectClusters;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.Principal;
import io.taffrail.kernel.access.ResourceKind;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/**
 * The dashboard's session. If authentication is required, a filter handles sign-in and sign-out
 * before these methods are reached.
 */
@RestController
@RequestMapping(path = SecurityChain.SESSION)
@Tag(name = "dashboard")
public final class SessionController {

    private final HttpAuthentication authentication;
    private final ClusterMetadata metadata;
    private final ConnectClusters connect;

    public SessionController(
            HttpAuthentication authentication, ClusterMetadata metadata, ConnectClusters connect) {
        this.authentication = authentication;
        this.metadata = metadata;
        this.connect = connect;
    }

    /**
     * @param isAsked whether authentication is required
     * @param hasOpenId whether users can sign in through an OpenID Connect provider
     * @param user null if the user has not signed in
     * @param onCluster the operations that the user may perform on the cluster resource
     * @param createsTopics whether the user may create any topic
     * @param clusterId null before sign-in
     * @param hasConnect whether the dashboard shows Kafka Connect connectors
     * @param isRestricted whether ACLs apply to the user, so that lists may omit resources
     */
    public record Session(
            boolean isAsked,
            boolean hasOpenId,
            @Nullable String user,
            List<Operation> onCluster,
            boolean createsTopics,
            @Nullable String clusterId,
            boolean hasConnect,
            boolean isRestricted) {}

    /** Returns the current user and the user's permissions on the cluster. */
    @GetMapping(produces = MediaType.APPLICATION_JSON_VALUE)
    Session session() {
        CallerAccess caller = HttpCall.callerOfThread();
        Access access = caller.now();
        boolean isRequired = authentication.isEnabled();
        boolean isAuthenticated = caller.authenticationError() == null;
        return new Session(
                isRequired,
                authentication.hasOpenId(),
                isRequired && isAuthenticated ? name(caller.caller().principal()) : null,
                Arrays.stream(Operation.values()).filter(access::allowsOnCluster).toList(),
                access.allowsOnCluster(Operation.CREATE)
                        || access.allowsAny(Operation.CREATE, ResourceKind.TOPIC),
                isAuthenticated ? metadata.image().clusterId() : null,
                !connect.isEmpty(),
                !access.isUnlimited());
    }

    /** A caller without credentials is reported as anonymous. */
    private static String name(Principal user) {
        return (user.isNode() ? Principal.ANONYMOUS : user).name();
    }

    /** Signs in. The response sets a cookie for the dashboard and its API. */
    @PostMapping(consumes = MediaType.APPLICATION_FORM_URLENCODED_VALUE)
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void signIn(@RequestParam String username, @RequestParam String password) {
        throw new ProblemException(
                Problem.badRequest(
                        "authentication is not enabled on this gateway: continue without signing in, or set"
                                + " authorizer.class.name"));
    }

    /** Signs out. */
    @DeleteMapping
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void signOut() {}
}
