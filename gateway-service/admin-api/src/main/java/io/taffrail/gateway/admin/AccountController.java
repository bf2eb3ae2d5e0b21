package io.taffrail.gateway.admin;

import io.swagger.v3.oas.annotations.tags.Tag;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.kernel.access.AccessImage;
import io.taffrail.kernel.access.Caller;
import io.taffrail.protocol.security.Passwords;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Self-service operations, which require no ACL. */
@RestController
@RequestMapping(path = "/v3/clusters/{cluster}/account", produces = "application/json")
@Tag(name = "users (v3)")
public final class AccountController {

    private final Cluster cluster;
    private final Passwords passwords;

    public AccountController(Cluster cluster, Passwords passwords) {
        this.cluster = cluster;
        this.passwords = passwords;
    }

    /**
     * Changes the caller's password, and revokes the logins, keys and tokens derived from the old
     * one.
     */
    @PostMapping("/password")
    ResponseEntity<Void> changePassword(
            @PathVariable("cluster") String clusterId, @RequestBody Requests.OwnPassword body) {
        AccessImage access = cluster.image(clusterId).access();
        Caller caller = cluster.caller().caller();
        String user = caller.principal().name();
        String current = body.currentPassword();
        String password = body.password();
        if (current == null || password == null || password.isEmpty()) {
            throw Cluster.invalid(
                    "The fields current_password and password are required and must not be empty.");
        }
        if (!passwords.isCorrect(access, user, current)) {
            // Not 401, which would end the dashboard's session.
            throw new ProblemException(
                    new Problem(
                            403,
                            40301,
                            "forbidden",
                            "Forbidden",
                            "current_password is not the password of " + user + ".",
                            false));
        }
        cluster.execute(
                cluster.accounts().as(caller).setPassword(user, password),
                image -> !image.access().credentials(user).equals(access.credentials(user)));
        return ResponseEntity.noContent().build();
    }
}
