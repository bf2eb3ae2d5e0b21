package io.taffrail.systemtest.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.systemtest.SecuredNode;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An administrator whose permission comes from a group's ACL for a range of hosts. */
@Tag("system")
class LastAdministratorTest {

    @Test
    void neitherTheUserNorTheMembershipNorTheAclIsRemovedWithoutForce(@TempDir Path directory)
            throws Exception {
        try (var node = new SecuredCalls(directory)) {
            node.call(
                    "POST",
                    "acls",
                    "{'resource_type':'CLUSTER','resource_name':'kafka-cluster','pattern_type':'LITERAL','principal':'Group:admins','host':'127.0.0.0/8','operation':'ALTER','permission':'ALLOW'}");
            node.call("PUT", "users/ops", "{'password':'s3cret'}");
            node.call("PUT", "user-groups/admins/members/ops", "");
            node.call("PUT", "user-groups/staff/members/ops", "");
            node.call("DELETE", "users/" + SecuredNode.ADMIN, "");

            assertThat(node.send("ops", "DELETE", "users/ops", "").statusCode()).isEqualTo(409);
            assertThat(node.send("ops", "DELETE", "user-groups/staff/members/ops", "").statusCode())
                    .isEqualTo(204);
            String acls =
                    "acls?resource_type=CLUSTER&pattern_type=ANY&operation=ANY&permission=ANY";
            assertThat(node.send("ops", "DELETE", acls, "").body())
                    .contains("ops would lose ALTER");
            assertThat(
                            node.send("ops", "DELETE", acls + "&force=true&dry_run=true", "")
                                    .statusCode())
                    .isEqualTo(200);
            assertThat(
                            node.send(
                                            "ops",
                                            "POST",
                                            "acls",
                                            "{'resource_type':'CLUSTER','resource_name':'kafka-cluster','pattern_type':'LITERAL','principal':'User:*','host':'*','operation':'ALL','permission':'DENY'}")
                                    .statusCode())
                    .isEqualTo(409);
            for (String line :
                    List.of(
                            "acl remove Group:admins alter --cluster --host 127.0.0.0/8",
                            "acl add ops all --cluster --deny")) {
                assertThat(
                                node.run(
                                                "ops",
                                                "",
                                                List.of(
                                                        (line + " --http " + node.httpUrl())
                                                                .split(" ")))
                                        .output())
                        .contains("could lose ALTER", "--force");
            }
            assertThat(remove(node, "admins ops")).contains("only administrator", "--force");
            assertThat(remove(node, "admins ops --force")).contains("removed ops from admins");
        }
    }

    private static String remove(SecuredCalls node, String arguments) {
        String line = "user-group remove " + arguments + " --http " + node.httpUrl();
        return node.run("ops", "", List.of(line.split(" "))).output();
    }
}
