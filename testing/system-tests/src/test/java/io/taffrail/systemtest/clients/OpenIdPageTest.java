package io.taffrail.systemtest.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.systemtest.FreePorts;
import io.taffrail.systemtest.Installed;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.SourceTree;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Single sign-on in a browser, against npm's {@code oidc-provider}. */
@Tag("system")
@Tag("swarm")
@Tag("monitoring")
class OpenIdPageTest {

    private static final int SCRIPT_S_MAX = 150;
    private static final String SECRET = "client-secret";

    @TempDir Path directory;

    @Test
    void aUserIsNamedByAClaimThatOnlyTheIdTokenHas() throws Exception {
        Installed.assumeChromium();
        String issuer = "http://localhost:" + FreePorts.next();
        Path secret = Files.writeString(directory.resolve("oidc.secret"), SECRET + "\n");
        try (var services = new ServicesInProcess(directory)) {
            services.broker()
                    .gateway(
                            "--taffrail.gateway.sign-in.mode=required",
                            "--taffrail.gateway.sign-in.open-id-issuer=" + issuer,
                            "--taffrail.gateway.sign-in.open-id-client=taffrail",
                            "--taffrail.gateway.sign-in.open-id-secret-file=" + secret,
                            "--taffrail.gateway.sign-in.open-id-user-claim=preferred_username");
            String address = services.httpAddresses().getLast().replace("localhost", "127.0.0.1");

            Program script =
                    Program.runWithin(
                            SCRIPT_S_MAX,
                            "node",
                            SourceTree.resolve("web-ui", "dev", "openId.mjs").toString(),
                            "--url",
                            "http://" + address,
                            "--issuer",
                            issuer,
                            "--secret",
                            SECRET);

            assertThat(script.exitCode()).as(script.output()).isZero();
        }
    }
}
