package io.taffrail.gateway.admin;

import io.swagger.v3.oas.annotations.tags.Tag;
import io.taffrail.gateway.admin.AccessResources.User;
import io.taffrail.gateway.admin.Resources.Listing;
import io.taffrail.gateway.clusterclient.Accounts;
import io.taffrail.gateway.http.PlanRequest;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.kernel.access.AccessChange;
import io.taffrail.kernel.access.AccessImage;
import io.taffrail.kernel.access.Caller;
import io.taffrail.kernel.access.CredentialPermissions;
import io.taffrail.kernel.access.Principal;
import io.taffrail.kernel.access.ScramCredential;
import io.taffrail.plan.Plan;
import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import java.util.Map;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Users with a password, which is valid for Kafka clients (SCRAM, PLAIN) and for HTTP. */
@RestController
@RequestMapping(path = "/v3/clusters/{cluster}/users", produces = "application/json")
@Tag(name = "users (v3)")
public final class UsersController {

    private final Cluster cluster;

    /**
     * Serializes creations, so that only one of several concurrent requests to this gateway creates
     * a user.
     */
    private final Object creation = new Object();

    public UsersController(Cluster cluster) {
        this.cluster = cluster;
    }

    @GetMapping
    Listing<User> list(HttpServletRequest request, @PathVariable("cluster") String clusterId) {
        cluster.image(clusterId);
        var addresses = Addresses.of(request, clusterId);
        return new Listing<>(
                "KafkaUserList",
                addresses.list("users"),
                cluster.await(cluster.accessAdmin().users()).stream()
                        .map(user ->
                                new User(
                                        "KafkaUser",
                                        addresses.user(user.name()),
                                        clusterId,
                                        user.name(),
                                        user.mechanisms()))
                        .toList());
    }

    /** Creates a user or changes the password. With create_only=true, an existing user gets 409. */
    @PutMapping("/{user}")
    ResponseEntity<Void> put(
            @PathVariable("cluster") String clusterId,
            @PathVariable("user") String user,
            HttpServletRequest request,
            @RequestBody Requests.NewPassword body) {
        cluster.image(clusterId);
        AccountChecks.requirePermitted(
                CredentialPermissions.passwordRejection(cluster.caller().now(), user));
        String password = body.password();
        if (password == null || password.isEmpty()) {
            throw Cluster.invalid("The field password is required and must not be empty.");
        }
        if (PlanRequest.flag(request, "create_only")) {
            synchronized (creation) {
                setPassword(user, password, true);
            }
        } else {
            setPassword(user, password, false);
        }
        return ResponseEntity.noContent().build();
    }

    private void setPassword(String user, String password, boolean mustBeNew) {
        Map<String, ScramCredential> before = cluster.image().access().credentials(user);
        if (mustBeNew && !before.isEmpty()) {
            throw new ProblemException(
                    new Problem(
                            409,
                            409,
                            "conflict",
                            "User exists",
                            "User " + user + " already exists. Change the password instead.",
                            false));
        }
        PlanRequest.ofThread().confirm(() -> plan("set_password", user));
        cluster.execute(
                cluster.accessAdmin().setPassword(user, password),
                image -> !image.access().credentials(user).equals(before));
    }

    /**
     * Deletes the user's password, API keys, group memberships and allowing ACLs, and revokes the
     * user's tokens and logins. It also works for a user of an external issuer.
     */
    @DeleteMapping("/{user}")
    ResponseEntity<Void> delete(
            HttpServletRequest request,
            @PathVariable("cluster") String clusterId,
            @PathVariable("user") String user) {
        AccessImage access = cluster.image(clusterId).access();
        AccountChecks.requirePermitted(
                CredentialPermissions.passwordRejection(cluster.caller().now(), user));
        var removal = UserRemoval.of(cluster.image(), cluster.caller(), user);
        boolean isForced = PlanRequest.flag(request, "force");
        if (removal.isEmpty()) {
            AccountChecks.requireNoPrefix(Principal.USER, user);
        }
        if (removal.isEmpty() && !isForced) {
            throw Cluster.notFound(
                    404,
                    "User "
                            + user
                            + " has no password, API key, group, ACL or stored work. To revoke an external user's tokens anyway, add force=true.");
        }
        if (removal.isLastAdministrator() && !isForced) {
            throw AccountChecks.lastAdministrator(user);
        }
        PlanRequest.ofThread().confirm(() -> removal.plan(salts(user)));
        Accounts accounts = cluster.accounts();
        Caller caller = cluster.caller().caller();
        long deletedMs = access.account(user).deletedMs();
        cluster.execute(
                accounts.change(caller, new AccessChange.DeleteUser(user, removal.removesAcls())),
                image ->
                        image.access().account(user).deletedMs() != deletedMs
                                && image.access().credentials(user).isEmpty());
        return ResponseEntity.noContent().build();
    }

    private Plan plan(String operation, String user) {
        List<String> salts = salts(user);
        return new Plan(
                operation,
                List.of(Plan.target("user_name", user, "exists", !salts.isEmpty())),
                salts.toString());
    }

    /** Each password has its own salt, which reveals a user that was changed or recreated. */
    private List<String> salts(String user) {
        return cluster.image().access().credentials(user).values().stream()
                .map(ScramCredential::salt)
                .sorted()
                .toList();
    }
}
