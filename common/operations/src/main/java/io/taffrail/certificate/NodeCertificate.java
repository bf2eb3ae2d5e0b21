package io.taffrail.certificate;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * A node's certificate and the CA that signed it, in PEM format, generated with Java's keytool.
 *
 * @param authority the CA certificate that clients trust
 * @param authorityKey signs the certificates of additional nodes
 * @param node the node's key, followed by its certificate and the CA's
 */
public record NodeCertificate(String authority, String authorityKey, String node) {

    private static final String STORE_PASSWORD = "TAFFRAIL_STORE_PASSWORD";
    private static final String AUTHORITY_NAME = "CN=Taffrail ";
    private static final int AUTHORITY_DAYS = 3650;

    /** The longest validity that browsers and Apple's clients accept. */
    private static final int NODE_DAYS = 825;

    private static final int PEM_LINE_LENGTH = 64;

    /**
     * @param directory the directory for a temporary key store
     * @param names the host names and addresses that clients use for the node
     */
    public static NodeCertificate make(Path directory, List<String> names)
            throws IOException, InterruptedException {
        Path store = directory.resolve("keys.p12");
        String password = UUID.randomUUID().toString();
        keytool(
                store,
                password,
                List.of(
                        "-alias", "ca",
                        "-dname", AUTHORITY_NAME + names.getFirst(),
                        "-validity", "" + AUTHORITY_DAYS,
                        "-ext", "bc:c=ca:true",
                        "-ext", "ku:c=keyCertSign,cRLSign"));
        return signNode(store, password, names);
    }

    /** A certificate for another node, signed by an existing authority. */
    public static NodeCertificate issue(
            Path directory, List<String> names, String authority, String authorityKey)
            throws IOException, InterruptedException {
        Path store = directory.resolve("keys.p12");
        String password = UUID.randomUUID().toString();
        try (OutputStream out = Files.newOutputStream(store)) {
            KeyStore keys = KeyStore.getInstance("PKCS12");
            keys.load(null, null);
            byte[] key =
                    Base64.getMimeDecoder()
                            .decode(authorityKey.replaceAll("-----[A-Z ]+-----", ""));
            Certificate[] chain = {
                CertificateFactory.getInstance("X.509")
                        .generateCertificate(
                                new ByteArrayInputStream(
                                        authority.getBytes(StandardCharsets.US_ASCII)))
            };
            keys.setKeyEntry(
                    "ca",
                    KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(key)),
                    password.toCharArray(),
                    chain);
            keys.store(out, password.toCharArray());
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot read the cluster's CA: " + e.getMessage(), e);
        }
        return signNode(store, password, names);
    }

    /**
     * The host names and addresses of the first certificate in a PEM text.
     *
     * @throws IOException if {@link #make} did not create its CA
     */
    public static List<String> names(String pem) throws IOException {
        String certificates = pem.substring(Math.max(0, pem.indexOf("-----BEGIN CERTIFICATE")));
        try {
            var first =
                    (X509Certificate)
                            CertificateFactory.getInstance("X.509")
                                    .generateCertificate(
                                            new ByteArrayInputStream(
                                                    certificates.getBytes(
                                                            StandardCharsets.US_ASCII)));
            String issuer = String.valueOf(first.getIssuerX500Principal());
            if (!issuer.startsWith(AUTHORITY_NAME)) {
                throw new IOException(
                        "The node's certificate is from %s. Renew it with that CA."
                                .formatted(issuer));
            }
            return first.getSubjectAlternativeNames().stream()
                    .map(name -> String.valueOf(name.get(1)))
                    .toList();
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot read the node's certificate: " + e.getMessage(), e);
        }
    }

    /** The SHA-256 hash of a certificate, by which an invitation identifies a gateway. */
    public static String fingerprint(Certificate certificate) {
        try {
            return Base64.getUrlEncoder()
                    .withoutPadding()
                    .encodeToString(
                            MessageDigest.getInstance("SHA-256").digest(certificate.getEncoded()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Cannot hash the certificate.", e);
        }
    }

    public static boolean isAddress(String name) {
        try {
            return !InetAddress.ofLiteral(name).getHostAddress().isEmpty();
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static NodeCertificate signNode(Path store, String password, List<String> names)
            throws IOException, InterruptedException {
        keytool(
                store,
                password,
                List.of(
                        "-alias", "node",
                        "-signer", "ca",
                        "-dname", "CN=" + names.getFirst(),
                        "-validity", "" + NODE_DAYS,
                        "-ext", "san=" + alternativeNames(names),
                        "-ext", "ku:c=digitalSignature",
                        "-ext", "eku=serverAuth,clientAuth"));
        try (InputStream in = Files.newInputStream(store)) {
            KeyStore keys = KeyStore.getInstance("PKCS12");
            keys.load(in, password.toCharArray());
            return new NodeCertificate(
                    pem(keys.getCertificate("ca")),
                    pem(keys.getKey("ca", password.toCharArray())),
                    pem(keys.getKey("node", password.toCharArray()))
                            + pem(keys.getCertificate("node"))
                            + pem(keys.getCertificate("ca")));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Cannot read the generated certificates.", e);
        } finally {
            Files.deleteIfExists(store);
        }
    }

    private static String alternativeNames(List<String> names) {
        return names.stream()
                .map(name -> (isAddress(name) ? "ip:" : "dns:") + name)
                .collect(Collectors.joining(","));
    }

    private static void keytool(Path store, String password, List<String> options)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
        command.addAll(List.of("-genkeypair", "-keyalg", "EC", "-groupname", "secp256r1"));
        command.addAll(List.of("-storetype", "PKCS12", "-keystore", store.toString()));
        command.addAll(List.of("-storepass:env", STORE_PASSWORD));
        command.addAll(options);
        var builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put(STORE_PASSWORD, password);
        Process process = builder.start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new IOException("keytool failed to generate a certificate: " + output.strip());
        }
    }

    private static String pem(Certificate certificate) throws GeneralSecurityException {
        return pem("CERTIFICATE", certificate.getEncoded());
    }

    private static String pem(Key key) {
        return pem("PRIVATE KEY", key.getEncoded());
    }

    private static String pem(String kind, byte[] bytes) {
        String text =
                Base64.getMimeEncoder(PEM_LINE_LENGTH, new byte[] {'\n'}).encodeToString(bytes);
        return "-----BEGIN %s-----\n%s\n-----END %s-----\n".formatted(kind, text, kind);
    }
}
