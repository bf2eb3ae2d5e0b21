package io.taffrail.cli;

import io.taffrail.certificate.TrustedAuthorities;
import io.taffrail.cli.access.ApiKeyCommand;
import io.taffrail.cli.access.QuotaCommand;
import io.taffrail.cli.access.UserGroupCommand;
import io.taffrail.cli.backup.BackupCommand;
import io.taffrail.cli.backup.MirrorCommand;
import io.taffrail.cli.backup.RestoreCommand;
import io.taffrail.cli.bench.BenchCommand;
import io.taffrail.cli.cluster.ClusterCommand;
import io.taffrail.cli.command.CommandConfig;
import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.GlobalOptions;
import io.taffrail.cli.command.StandardOutput;
import io.taffrail.cli.command.TargetCluster;
import io.taffrail.cli.connector.ConnectorCommand;
import io.taffrail.cli.doctor.DoctorCommand;
import io.taffrail.cli.gateway.BrokerCommand;
import io.taffrail.cli.gateway.EraseCommand;
import io.taffrail.cli.gateway.InboundCommand;
import io.taffrail.cli.gateway.LossCommand;
import io.taffrail.cli.gateway.QueueAdminCommand;
import io.taffrail.cli.gateway.QuorumCommand;
import io.taffrail.cli.gateway.ScheduleCommand;
import io.taffrail.cli.gateway.StrayCommand;
import io.taffrail.cli.gateway.TransactionCommand;
import io.taffrail.cli.gateway.WebhookCommand;
import io.taffrail.cli.registry.SchemaCommand;
import io.taffrail.cli.secure.SecureCommand;
import io.taffrail.cli.setup.ApplyCommand;
import io.taffrail.cli.setup.ExportCommand;
import io.taffrail.cli.sql.ProcessMemory;
import io.taffrail.copy.run.CopyException;
import io.taffrail.objectstore.StoreException;
import io.taffrail.plan.PlanException;
import io.taffrail.text.TextException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.ScopeType;

/** The root command, which only lists the subcommands. */
@Command(
        name = "taffrail",
        description = "A Kafka-compatible distributed commit log with an HTTP API.",
        mixinStandardHelpOptions = true,
        preprocessor = GlobalOptions.class,
        footer = {
            "",
            "The options -b, --http, --connect and --format can also precede a command that has them."
        })
public final class Taffrail {

    private static final List<Class<?>> COMMANDS =
            List.of(
                    LauncherCommand.Up.class,
                    ApplyCommand.class,
                    ExportCommand.class,
                    TopicCommand.class,
                    ProduceCommand.class,
                    ConsumeCommand.class,
                    EraseCommand.class,
                    SqlCommand.class,
                    GroupCommand.class,
                    LossCommand.class,
                    ProfileCommand.class,
                    ClusterCommand.class,
                    BrokerCommand.class,
                    QuorumCommand.class,
                    LauncherCommand.Gateway.class,
                    BackupCommand.class,
                    RestoreCommand.class,
                    MirrorCommand.class,
                    StrayCommand.class,
                    TransactionCommand.class,
                    QueueAdminCommand.class,
                    ScheduleCommand.class,
                    WebhookCommand.class,
                    InboundCommand.class,
                    SchemaCommand.class,
                    ConnectorCommand.class,
                    DoctorCommand.class,
                    UserCommand.class,
                    UserGroupCommand.class,
                    ApiKeyCommand.class,
                    AclCommand.class,
                    QuotaCommand.class,
                    SecureCommand.class,
                    BenchCommand.class,
                    LauncherCommand.Connect.class,
                    LauncherCommand.Build.class,
                    LauncherCommand.Packages.class,
                    CompletionCommand.class,
                    VersionCommand.class,
                    HelpCommand.class);

    private Taffrail() {}

    @Option(
            names = CommandConfig.OPTION,
            paramLabel = "FILE",
            scope = ScopeType.INHERIT,
            description =
                    "A Kafka client properties file with authentication and TLS settings (default: $TAFFRAIL_CONFIG, the profile, or data/clients/client.properties if it exists).")
    private @Nullable Path configFile;

    @Option(
            names = "--profile",
            paramLabel = "NAME",
            scope = ScopeType.INHERIT,
            description =
                    "The cluster's profile (default: $TAFFRAIL_PROFILE, or the one from `profile use`).")
    private @Nullable String profile;

    public static void main(String[] arguments) {
        shortenStart();
        ProcessMemory.markAsDedicated();
        StandardOutput.markAsProcessOutput();
        System.exit(commandLine(arguments).execute(arguments));
    }

    /** Omits what the libraries set up and no command uses. It affects the whole process. */
    static void shortenStart() {
        DiscardedMBeans.install();
        // picocli would search every jar for Groovy.
        System.setProperty("picocli.disable.closures", "true");
    }

    /**
     * The parser for these arguments, or for all commands if they name none. Building all commands
     * takes longer than running most of them.
     */
    public static CommandLine commandLine(String... arguments) {
        CommandLine all = new CommandLine(new Taffrail());
        commandsFor(arguments).forEach(all::addSubcommand);
        addHelpOptions(all);
        var sections = new HashMap<>(all.getHelpSectionMap());
        sections.put(UsageMessageSpec.SECTION_KEY_FOOTER, new Examples());
        all.setHelpSectionMap(sections);
        // An argument that starts with @ is a value or a file to send, not an argument file.
        return all.setExpandAtFiles(false)
                .setExecutionStrategy(parsed -> {
                    Taffrail root = all.getCommand();
                    try {
                        root.configure(parsed.asCommandLineList().getLast());
                    } catch (TextException | CommandFailure e) {
                        all.getErr().println("taffrail: " + e.getMessage());
                        return CommandLine.ExitCode.SOFTWARE;
                    }
                    int status = new CommandLine.RunLast().execute(parsed);
                    if (StandardOutput.hasFailed()) {
                        all.getErr()
                                .println(
                                        "taffrail: Cannot write to standard output, so the output is incomplete. Check for a full disk.");
                        return CommandLine.ExitCode.SOFTWARE;
                    }
                    return status;
                })
                .setExecutionExceptionHandler((failure, commandLine, parsed) -> {
                    commandLine
                            .getErr()
                            .println("taffrail: " + reason(failure, commandLine.getCommandSpec()));
                    return CommandLine.ExitCode.SOFTWARE;
                });
    }

    private void configure(CommandLine command) {
        String authorities = System.getenv(TrustedAuthorities.VARIABLE);
        if (authorities != null && !authorities.isBlank()) {
            TrustedAuthorities.install(Path.of(authorities));
        }
        CommandSpec spec = command.getCommandSpec();
        ParseResult parsed = command.getParseResult();
        boolean connects =
                (spec.findOption("--http") != null || spec.findOption("--connect") != null)
                        && !(spec.parent().userObject() instanceof ProfileCommand)
                        && !parsed.isUsageHelpRequested();
        if (connects) {
            CommandConfig.read(
                    Optional.ofNullable(configFile),
                    Optional.ofNullable(profile),
                    parsed.hasMatchedOption("--brokers") || parsed.hasMatchedOption("--http"),
                    System::getenv);
        } else {
            CommandConfig.read(Optional.ofNullable(configFile));
        }
    }

    private static List<Class<?>> commandsFor(String... arguments) {
        if (List.of(arguments).equals(List.of("--version"))) {
            return List.of();
        }
        int at = GlobalOptions.skip(List.of(arguments), 0);
        for (Class<?> command : COMMANDS) {
            boolean describesOthers =
                    command == HelpCommand.class || command == CompletionCommand.class;
            if (at < arguments.length
                    && !describesOthers
                    && command.getAnnotation(Command.class).name().equals(arguments[at])) {
                return List.of(command);
            }
        }
        return COMMANDS;
    }

    /**
     * Adds the help options recursively, including to commands that only group others. A command
     * that is a method must declare them itself, because picocli would treat an option that is
     * added later as the method's first argument.
     */
    private static void addHelpOptions(CommandLine command) {
        boolean isHelp = command.getCommand() instanceof HelpCommand;
        if (!isHelp && command.getCommandSpec().findOption("--help") == null) {
            command.getCommandSpec().mixinStandardHelpOptions(true);
        }
        command.getCommandSpec().versionProvider(new VersionCommand());
        command.getSubcommands().values().forEach(Taffrail::addHelpOptions);
    }

    /** The message of the innermost cause, without a stack trace. */
    static String reason(Throwable failure, CommandSpec command) {
        Throwable innermost = failure;
        while (innermost.getCause() != null) {
            innermost = innermost.getCause();
        }
        String name = innermost.getClass().getSimpleName();
        String message = innermost.getMessage();
        if (message == null || message.isBlank()) {
            return name;
        }
        if (innermost instanceof TimeoutException) {
            // The address and the protocol can come from a file that the user has not named.
            String address = TargetCluster.address(command);
            return "%s (Run `taffrail doctor` to diagnose the %sconnection%s.)"
                    .formatted(
                            message,
                            CommandConfig.current().isEncrypted() ? "TLS " : "",
                            address == null ? "" : " to " + address);
        }
        if (innermost instanceof FileSystemException failed) {
            return "Cannot access " + failed.getFile() + ": " + reason(failed);
        }
        boolean isExpected =
                innermost instanceof KafkaException
                        || innermost instanceof CommandFailure
                        || innermost instanceof CopyException
                        || innermost instanceof StoreException
                        || innermost instanceof TextException
                        || innermost instanceof PlanException;
        return isExpected ? message : name + ": " + message;
    }

    private static String reason(FileSystemException failed) {
        String reason = failed.getReason();
        return switch (failed) {
            case AccessDeniedException _ ->
                    "permission denied for user " + System.getProperty("user.name");
            case NoSuchFileException _ -> "no such file or directory";
            default -> reason == null ? failed.getClass().getSimpleName() : reason;
        };
    }
}
