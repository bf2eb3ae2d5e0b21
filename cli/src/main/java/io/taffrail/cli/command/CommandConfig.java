package io.taffrail.cli.command;

import io.taffrail.text.PropertiesText;
import io.taffrail.text.TextException;
import io.taffrail.text.TextFile;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import javax.net.ssl.SSLContext;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;

/**
 * The authentication and TLS settings of the commands. They come from a Kafka client properties
 * file, which also supplies the user and the certificates for HTTP. A process runs one command, so
 * there is one instance.
 */
public final class CommandConfig {

    public static final String OPTION = "--command-config";

    private static final String VARIABLE = "TAFFRAIL_CONFIG";

    /** The file that {@code taffrail secure} writes for the default data directory. */
    private static final Path DEFAULT_FILE = Path.of("data", "clients", "client.properties");

    private static final CommandConfig NONE = new CommandConfig(new Properties(), false);
    private static CommandConfig current = NONE;

    private final Properties settings;

    private final boolean isFromOption;

    private CommandConfig(Properties settings, boolean isFromOption) {
        this.isFromOption = isFromOption;
        this.settings = settings;
    }

    /** The settings of this process. */
    public static CommandConfig current() {
        return current;
    }

    /** Reads the file that the user has specified, or else the default file if it exists. */
    public static void read(Optional<Path> named) {
        String variable = System.getenv(VARIABLE);
        Optional<Path> file =
                named.or(() ->
                                Optional.ofNullable(variable)
                                        .filter(name -> !name.isBlank())
                                        .map(Path::of))
                        .or(() -> Optional.of(DEFAULT_FILE).filter(Files::isReadable));
        current = file.map(path -> new CommandConfig(load(path), named.isPresent())).orElse(NONE);
    }

    private static Properties load(Path file) {
        String remedy =
                "Specify the client configuration with %s or %s.".formatted(OPTION, VARIABLE);
        var settings = new Properties();
        settings.putAll(PropertiesText.values(file.toString(), TextFile.read(file, remedy)));
        // Commands that use only HTTP would treat an unknown protocol as plain text.
        String protocol = settings.getProperty("security.protocol", "PLAINTEXT");
        if (!protocol.matches("(?i)(SASL_)?(PLAINTEXT|SSL)")) {
            throw new TextException(
                    "The security.protocol %s in %s is invalid. Use PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL, without quotes."
                            .formatted(protocol, file));
        }
        return settings;
    }

    boolean isFromOption() {
        return isFromOption;
    }

    /** A copy of the Kafka client settings, which is empty without a file. */
    public Properties settings() {
        var copy = new Properties();
        copy.putAll(settings);
        return copy;
    }

    public boolean isEncrypted() {
        return protocol().endsWith("SSL");
    }

    /** Whether the client authenticates on an unencrypted listener. */
    public boolean hasPasswordInPlainText() {
        return protocol().equals("SASL_PLAINTEXT");
    }

    /** Kafka's clients treat the protocol as case-insensitive. */
    private String protocol() {
        return settings.getProperty("security.protocol", "").toUpperCase(Locale.ROOT);
    }

    /** Applies the file's trust store and client certificate to an HTTP client. */
    public void configureTls(HttpClient.Builder client) {
        boolean hasOwnTrust =
                settings.containsKey(SslConfigs.SSL_TRUSTSTORE_LOCATION_CONFIG)
                        || settings.containsKey(SslConfigs.SSL_TRUSTSTORE_CERTIFICATES_CONFIG);
        if (hasCertificate() || (isEncrypted() && hasOwnTrust)) {
            client.sslContext(sslContext());
        }
    }

    /** Whether the file has a client certificate. */
    public boolean hasCertificate() {
        return isEncrypted()
                && (settings.containsKey(SslConfigs.SSL_KEYSTORE_LOCATION_CONFIG)
                        || settings.containsKey(SslConfigs.SSL_KEYSTORE_KEY_CONFIG));
    }

    /** The HTTP Basic authorization header (RFC 7617), or empty without a user. */
    public Optional<String> authorization() {
        return user().map(user ->
                "Basic "
                        + Base64.getEncoder()
                                .encodeToString(
                                        (user + ":" + option("password"))
                                                .getBytes(StandardCharsets.UTF_8)));
    }

    /** The user name, if the file has one. */
    public Optional<String> user() {
        return Optional.of(option("username")).filter(name -> !name.isEmpty());
    }

    private String option(String name) {
        String jaas = settings.getProperty("sasl.jaas.config");
        if (jaas == null) {
            return "";
        }
        Map<String, Password> typed = Map.of("sasl.jaas.config", new Password(jaas));
        try {
            return JaasContext.loadClientContext(typed).configurationEntries().stream()
                    .map(entry -> entry.getOptions().get(name))
                    .filter(String.class::isInstance)
                    .map(String.class::cast)
                    .findFirst()
                    .orElse("");
        } catch (RuntimeException e) {
            // The message omits the value, which contains the password.
            throw new CommandFailure(
                    "Cannot parse sasl.jaas.config. Use …ScramLoginModule required"
                            + " username=\"…\" password=\"…\";");
        }
    }

    private SSLContext sslContext() {
        try (var engines = new DefaultSslEngineFactory()) {
            var definitions = new ConfigDef();
            SslConfigs.addClientSslSupport(definitions);
            engines.configure(new HashMap<>(definitions.parse(settings)));
            return engines.sslContext();
        }
    }
}
