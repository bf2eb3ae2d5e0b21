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
import java.util.function.Function;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.jspecify.annotations.Nullable;

/**
 * The authentication and TLS settings of the commands. They come from a profile or a Kafka client
 * properties file, which also supplies the user and the certificates for HTTP. A process runs one
 * command, so there is one instance.
 */
public final class CommandConfig {

    public static final String OPTION = "--command-config";

    private static final String VARIABLE = "TAFFRAIL_CONFIG";

    /** The file that {@code taffrail secure} writes for the default data directory. */
    private static final Path DEFAULT_FILE = Path.of("data", "clients", "client.properties");

    private static final CommandConfig NONE =
            new CommandConfig(new Properties(), false, null, System::getenv);
    private static CommandConfig current = NONE;

    private final Properties settings;

    private final boolean isFromOption;
    private final @Nullable Profile profile;
    private final Function<String, @Nullable String> variables;

    private CommandConfig(
            Properties settings,
            boolean isFromOption,
            @Nullable Profile profile,
            Function<String, @Nullable String> variables) {
        this.profile = profile;
        this.variables = variables;
        this.isFromOption = isFromOption;
        this.settings = settings;
    }

    /** The settings of this process. */
    public static CommandConfig current() {
        return current;
    }

    /** Reads the file that the user has specified, or else the default file if it exists. */
    public static void read(Optional<Path> named) {
        current = withoutProfile(named, System::getenv);
    }

    private static CommandConfig withoutProfile(
            Optional<Path> named, Function<String, @Nullable String> environment) {
        Properties settings =
                named.or(() -> value(environment, VARIABLE).map(Path::of))
                        .or(() -> Optional.of(DEFAULT_FILE).filter(Files::isReadable))
                        .map(CommandConfig::load)
                        .orElseGet(Properties::new);
        return new CommandConfig(settings, named.isPresent(), null, environment);
    }

    /**
     * Like {@link #read(Optional)}, for a command that connects to a cluster. A profile that is not
     * named by its option applies only if nothing else specifies a cluster, so that its credentials
     * are not sent to another one.
     *
     * @param hasAddress whether an option specifies brokers or a gateway
     */
    public static void read(
            Optional<Path> named,
            Optional<String> profileOption,
            boolean hasAddress,
            Function<String, @Nullable String> environment) {
        Profiles profiles = Profiles.of(environment);
        if (profileOption.isPresent()) {
            Profile profile = profiles.get(profileOption.get());
            Properties settings = named.map(CommandConfig::load).orElseGet(profile::clientSettings);
            current = new CommandConfig(settings, named.isPresent(), profile, profile::variable);
            return;
        }
        String variable = environment.apply("TAFFRAIL_PROFILE");
        Optional<String> name =
                hasAddress
                        ? Optional.empty()
                        : variable == null
                                ? profiles.current()
                                : value(environment, "TAFFRAIL_PROFILE");
        if (name.isEmpty()) {
            current = withoutProfile(named, environment);
            return;
        }
        Optional<Properties> file =
                named.or(() -> value(environment, VARIABLE).map(Path::of)).map(CommandConfig::load);
        Optional<String> override =
                Stream.of("TAFFRAIL_BROKERS", "TAFFRAIL_HTTP")
                        .filter(each -> value(environment, each).isPresent())
                        .findFirst()
                        .or(() ->
                                file.filter(each -> each.containsKey(Profile.BROKERS))
                                        .map(_ -> named.isPresent() ? OPTION : VARIABLE));
        if (override.isPresent()) {
            if (Terminal.isInteractive()) {
                System.err.printf(
                        "Profile %s is not used, because %s specifies a cluster.%n",
                        name.get(), override.get());
            }
            current =
                    file.map(each -> new CommandConfig(each, named.isPresent(), null, environment))
                            .orElseGet(() -> withoutProfile(named, environment));
            return;
        }
        Profile profile = profiles.get(name.get());
        current =
                new CommandConfig(
                        file.orElseGet(profile::clientSettings),
                        named.isPresent(),
                        profile,
                        each -> value(environment, each).orElse(profile.variable(each)));
    }

    private static Optional<String> value(
            Function<String, @Nullable String> environment, String variable) {
        return Optional.ofNullable(environment.apply(variable)).filter(value -> !value.isBlank());
    }

    /** An address from the environment or the profile, by the name of its variable. */
    public @Nullable String variable(String name) {
        return variables.apply(name);
    }

    public Optional<String> profileName() {
        return Optional.ofNullable(profile).map(Profile::name);
    }

    /** The settings of a profile, without making them those of this process. */
    public static CommandConfig of(Profile profile) {
        return new CommandConfig(profile.clientSettings(), false, profile, profile::variable);
    }

    static Properties load(Path file) {
        return load(
                file,
                "Specify the client configuration with %s or %s.".formatted(OPTION, VARIABLE));
    }

    /**
     * @param remedy what to do if the file cannot be read
     */
    public static Properties load(Path file, String remedy) {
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

    public boolean isFromOption() {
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
