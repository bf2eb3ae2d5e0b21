package io.taffrail.cli.secure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.certificate.NodeCertificate;
import io.taffrail.cli.command.CommandFailure;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@Tag("slow")
class SecureCommandTest {

    @TempDir private Path data;

    @Test
    void theNodeGetsACertificateForEachNameAndClientsGetItsCa() throws Exception {
        NodeCertificate made =
                NodeCertificate.make(data, List.of("kafka.example.org", "10.0.0.7", "localhost"));

        List<X509Certificate> chain = certificates(made.node());
        X509Certificate authority = certificates(made.authority()).getFirst();
        assertThat(chain.getFirst().getSubjectAlternativeNames())
                .<Object>extracting(name -> name.get(1))
                .containsExactlyInAnyOrder("kafka.example.org", "10.0.0.7", "localhost");
        chain.getFirst().verify(authority.getPublicKey());
        assertThat(chain).hasSize(2).contains(authority);
        assertThat(data).as("the store with all keys is gone").isEmptyDirectory();
    }

    @Test
    void filesAreReadableOnlyByTheUserAndTheNodeGetsNoPassword() throws IOException {
        assertThat(run("--admin", "alice", "--host", "kafka.example.org")).isZero();

        try (Stream<Path> files = Files.walk(data)) {
            assertThat(files.filter(Files::isRegularFile).toList())
                    .hasSize(8)
                    .allSatisfy(file ->
                            assertThat(
                                            PosixFilePermissions.toString(
                                                    Files.getPosixFilePermissions(file)))
                                    .isEqualTo("rw-------"));
        }
        String forClients = Files.readString(data.resolve("clients/client.properties"));
        String password = forClients.replaceAll("(?s).*password=\"([^\"]+)\".*", "$1");
        assertThat(password).hasSize(20);
        assertThat(Files.readString(data.resolve("security/first-users")))
                .startsWith("alice SCRAM-SHA-256 4096 ")
                .doesNotContain(password);
        assertThat(Files.readString(data.resolve("security.properties")))
                .contains("super.users=User:alice")
                .doesNotContain(password);
    }

    @Test
    void anAlreadySecuredDirectoryIsUnchanged() throws IOException {
        run();
        String before = Files.readString(data.resolve("clients/client.properties"));

        assertThatThrownBy(() -> new SecuredDirectory(data).requireUnsecured())
                .isInstanceOf(CommandFailure.class)
                .hasMessageContaining("is already secured");
        assertThat(run()).isNotZero();
        assertThat(Files.readString(data.resolve("clients/client.properties"))).isEqualTo(before);
    }

    @Test
    void aResetNeedsASecuredDirectoryAndUpdatesTheClientConfiguration() throws IOException {
        assertThat(run("--reset-password")).isNotZero();
        Files.createDirectory(data.resolve("controller"));
        run("--admin", "alice");
        Path reset = data.resolve("security/password-reset");
        assertThat(reset).as("an existing node ignores first-users").exists();
        Files.delete(reset);
        String before = Files.readString(data.resolve("clients/client.properties"));

        assertThat(run("--reset-password", "--dry-run")).isZero();
        assertThat(reset).doesNotExist();
        assertThat(run("--reset-password")).isZero();

        assertThat(reset).content().startsWith("alice SCRAM-SHA-256 ");
        assertThat(data.resolve("clients/client.properties"))
                .content()
                .hasSameSizeAs(before)
                .isNotEqualTo(before);
    }

    @Test
    void aRenewalAddsNamesAndKeepsTheCaAndThePassword() throws Exception {
        assertThat(run("--renew")).isNotZero();
        run("--host", "first.example.org");
        Path node = data.resolve("security/node.pem");
        String before = Files.readString(node);
        String clients = Files.readString(data.resolve("clients/client.properties"));

        assertThat(run("--renew", "--host", "second.example.org", "--dry-run")).isZero();
        assertThat(node).hasContent(before);
        assertThat(run("--renew", "--host", "second.example.org")).isZero();

        X509Certificate renewed = certificates(Files.readString(node)).getFirst();
        renewed.verify(certificates(before).getLast().getPublicKey());
        assertThat(renewed.getSubjectX500Principal().getName()).isEqualTo("CN=first.example.org");
        assertThat(renewed.getSubjectAlternativeNames())
                .<Object>extracting(name -> name.get(1))
                .contains("first.example.org", "second.example.org", "localhost", "127.0.0.1");
        assertThat(data.resolve("clients/client.properties")).hasContent(clients);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(node)))
                .isEqualTo("rw-------");
    }

    @Test
    void aHostWithASchemeIsRejectedWithTheRemedy() {
        assertThatThrownBy(() -> HostNames.of(List.of("https://a.example")))
                .hasMessageContaining("Omit the scheme and port");
    }

    private int run(String... options) {
        var command = new CommandLine(new SecureCommand());
        return command.execute(
                Stream.concat(Stream.of("--data", data.toString()), Stream.of(options))
                        .toArray(String[]::new));
    }

    private static List<X509Certificate> certificates(String pem) throws Exception {
        String only = pem.substring(pem.indexOf("-----BEGIN CERTIFICATE"));
        return CertificateFactory.getInstance("X.509")
                .generateCertificates(new ByteArrayInputStream(only.getBytes("US-ASCII")))
                .stream()
                .map(X509Certificate.class::cast)
                .toList();
    }
}
