package io.taffrail.gateway.rest.v3;

import io.swagger.v3.oas.annotations.tags.Tag;
import io.taffrail.gateway.http.PlanRequest;
import io.taffrail.gateway.rest.v3.AccessResources.User;
import io.taffrail.gateway.rest.v3.Resources.Listing;
import io.taffrail.plan.Plan;
import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** The users who have a password, which is good for Kafka clients (SCRAM, PLAIN) and for HTTP. */
@RestController
@RequestMapping(path = "/v3/clusters/{cluster}/users", produces = "application/json")
@Tag(name = "users (v3)")
public final class UsersController {

    private final Cluster cluster;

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
                cluster.answer(cluster.accessAdmin().users()).stream()
                        .map(user ->
                                new User(
                                        "KafkaUser",
                                        addresses.user(user.name()),
                                        clusterId,
                                        user.name(),
                                        user.mechanisms()))
                        .toList());
    }

    /** Gives a user a password, who need not have had one. Sessions of the old one end. */
    @PutMapping("/{user}")
    ResponseEntity<Void> put(
            @PathVariable("cluster") String clusterId,
            @PathVariable("user") String user,
            @RequestBody Requests.NewPassword asked) {
        cluster.image(clusterId);
        String password = asked.password();
        if (password == null || password.isEmpty()) {
            throw Cluster.invalid("The field password is required and must not be empty.");
        }
        PlanRequest.ofThread().confirm(() -> plan("set_password", user));
        cluster.carryOut(
                cluster.accessAdmin().setPassword(user, password),
                image -> !image.access().credentials(user).isEmpty());
        return ResponseEntity.noContent().build();
    }

    /** Takes the password away. ACLs, API keys and quotas of that name stay. */
    @DeleteMapping("/{user}")
    ResponseEntity<Void> delete(
            @PathVariable("cluster") String clusterId, @PathVariable("user") String user) {
        cluster.image(clusterId);
        PlanRequest.ofThread()
                .confirm(() -> {
                    if (cluster.image().access().credentials(user).isEmpty()) {
                        throw Cluster.notFound(404, "User " + user + " does not exist.");
                    }
                    return plan("delete_user", user);
                });
        cluster.carryOut(
                cluster.accessAdmin().deletePassword(user),
                image -> image.access().credentials(user).isEmpty());
        return ResponseEntity.noContent().build();
    }

    /** Each password has its own salt, which reveals a user that was changed or recreated. */
    private Plan plan(String operation, String user) {
        List<String> salts =
                cluster.image().access().credentials(user).values().stream()
                        .map(credential -> credential.salt())
                        .sorted()
                        .toList();
        return new Plan(
                operation,
                List.of(Plan.target("user_name", user, "exists", !salts.isEmpty())),
                salts.toString());
    }
}
