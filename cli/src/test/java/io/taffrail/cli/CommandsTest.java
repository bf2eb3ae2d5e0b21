package io.taffrail.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.ParseResult;

/** Conventions that apply to every command, so that users need not remember exceptions. */
class CommandsTest {

    /** Commands that print nothing, or only their progress. */
    private static final Set<String> SILENT =
            Set.of(
                    "cluster kill",
                    "cluster pause",
                    "cluster resume",
                    "cluster stop",
                    "cluster start",
                    "cluster restart",
                    "cluster down",
                    "up",
                    "gateway",
                    "connect",
                    "build",
                    "package",
                    "completion",
                    "help");

    private static final List<String> WRITING =
            List.of(
                    "apply",
                    "topic create",
                    "topic alter",
                    "topic purge",
                    "topic import",
                    "topic delete",
                    "produce",
                    "erase",
                    "group reset",
                    "group delete",
                    "broker drain",
                    "schema register",
                    "schema config",
                    "schema delete",
                    "connector create",
                    "connector sink",
                    "connector source",
                    "connector resync",
                    "connector pause",
                    "connector resume",
                    "connector stop",
                    "connector restart",
                    "connector delete",
                    "connector install",
                    "user set-password",
                    "user add",
                    "user delete",
                    "user-group remove",
                    "api-key revoke",
                    "quota set",
                    "quota delete",
                    "acl add",
                    "acl remove",
                    "secure",
                    "bench");

    @Test
    void everyCommandWithOutputSupportsJson() {
        assertThat(commands("", Taffrail.commandLine()))
                .filteredOn(command -> !SILENT.contains(command.name))
                .hasSizeGreaterThan(15)
                .allSatisfy(
                        command -> assertThat(command.has("--format")).as(command.name).isTrue());
    }

    @Test
    void everyCommandThatWritesSupportsADryRun() {
        assertThat(commands("", Taffrail.commandLine()))
                .filteredOn(command -> WRITING.contains(command.name))
                .hasSameSizeAs(WRITING)
                .allSatisfy(
                        command -> assertThat(command.has("--dry-run")).as(command.name).isTrue());
    }

    @Test
    void everyOptionAndCommandIsExplained() {
        assertThat(commands("", Taffrail.commandLine()))
                .allSatisfy(command -> {
                    var spec = command.commandLine.getCommandSpec();
                    assertThat(spec.usageMessage().description()).as(command.name).isNotEmpty();
                    assertThat(command.commandLine.getUsageMessage(Help.Ansi.OFF))
                            .contains("Usage:");
                });
    }

    @ParameterizedTest
    @ValueSource(strings = {"version", "--version", "topic list --version"})
    void theVersionIsThatOfTheBuild(String command) {
        assertThat(Captured.run(command.split(" ")).output().strip())
                .matches("taffrail \\d+\\.\\d+.*");
    }

    @ParameterizedTest
    @ValueSource(strings = {"kill", "pause", "resume", "stop", "start"})
    void nodeCommandsTakeNodeNames(String command, @TempDir Path empty) {
        assertThat(Captured.run("cluster", command, "--data", empty.toString(), "broker-1"))
                .satisfies(run ->
                        assertThat(run.output()).contains("There is no cluster in " + empty));
    }

    @ParameterizedTest
    @ValueSource(strings = {"-babcdefghij", "-habcdefghij", "--abcdefghij", "abcdefghijkl"})
    void anApiKeyIdMayStartWithADash(String id) {
        CommandLine revoke =
                Taffrail.commandLine()
                        .parseArgs("api-key", "revoke", id, "--dry-run")
                        .asCommandLineList()
                        .getLast();

        assertThat(revoke.getCommandSpec().positionalParameters().getFirst().<String>getValue())
                .isEqualTo(id);
        assertThat(revoke.getParseResult().hasMatchedOption("--dry-run")).isTrue();
    }

    @Test
    @Tag("slow")
    void everyCommandPrintsItsHelp() {
        assertThat(paths(Taffrail.commandLine()))
                .contains(List.of("topic"), List.of("cluster", "kill"))
                .allSatisfy(path -> {
                    String[] words =
                            Stream.concat(path.stream(), Stream.of("--help"))
                                    .toArray(String[]::new);
                    Captured help = Captured.run(words);
                    assertThat(help.exitCode()).as(path.toString()).isZero();
                    assertThat(help.output()).contains("Usage: taffrail");
                });
    }

    /** The path of each command, including those that only group subcommands. */
    private static List<List<String>> paths(CommandLine commandLine) {
        List<List<String>> paths = new ArrayList<>();
        commandLine
                .getSubcommands()
                .forEach((name, command) -> {
                    paths.add(List.of(name));
                    paths(command)
                            .forEach(path ->
                                    paths.add(
                                            Stream.concat(Stream.of(name), path.stream())
                                                    .toList()));
                });
        return paths;
    }

    @Test
    void everyArgumentHasADescriptionAndALabel() {
        for (Found command : commands("", Taffrail.commandLine())) {
            assertThat(command.commandLine().getCommandSpec().args())
                    .filteredOn(each -> !each.hidden() && each.arity().max() > 0)
                    .as(command.name())
                    .allMatch(each ->
                            each.description().length > 0 && !each.paramLabel().startsWith("<"));
        }
    }

    @Test
    @Tag("slow")
    void everyCommandHasAnExampleThatParses() {
        for (Found command : commands("", Taffrail.commandLine())) {
            List<String> examples =
                    command.commandLine
                            .getUsageMessage(Help.Ansi.OFF)
                            .lines()
                            .dropWhile(line -> !line.equals("Examples:"))
                            .filter(line -> line.startsWith("  taffrail "))
                            .toList();
            assertThat(examples)
                    .as("the examples of %s in examples.txt", command.name)
                    .isNotEmpty();
            for (String example : examples) {
                String[] words =
                        Pattern.compile("'[^']*'|\\S+")
                                .matcher(example)
                                .results()
                                .map(MatchResult::group)
                                .skip(1)
                                .takeWhile(word -> !word.matches("[<>|]"))
                                .map(word -> word.replace("'", ""))
                                .toArray(String[]::new);
                assertThat(parse(words).getCommandSpec().qualifiedName())
                        .as(example)
                        .isEqualTo("taffrail " + command.name);
            }
        }
        assertThat(Captured.run("topic", "--help").output()).contains("  taffrail topic list");
        assertThat(Captured.run("--help").output()).containsPattern("\n  up +Run a node");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-b h:1 --format=json --profile p topic describe list",
                "--profile p topic -b h:1 describe list --format json",
                "topic describe --profile=p list -b h:1 --format json"
            })
    void globalOptionsAreAcceptedInAnyPosition(String line) {
        ParseResult parsed = parse(line.split(" ")).getParseResult();

        assertThat(parsed.matchedPositionalValue(0, "")).isEqualTo("list");
        assertThat(parsed.matchedOptionValue("-b", "")).isEqualTo("h:1");
        assertThat(parsed.matchedOptionValue("--profile", "")).isEqualTo("p");
        assertThat(parsed.hasMatchedOption("--format")).isTrue();
    }

    @Test
    void aGlobalOptionIsRejectedWhereItWouldBeIgnored() {
        assertThat(Captured.run("-b", "h:1", "connector", "list").exitCode()).isEqualTo(2);
        assertThat(Captured.run("--profile", "p", "up").output())
                .contains("must be the first argument");
        assertThat(Captured.run("-b").exitCode()).isEqualTo(2);
    }

    private static CommandLine parse(String... words) {
        return Taffrail.commandLine(words).parseArgs(words).asCommandLineList().getLast();
    }

    @Test
    void theCompletionKnowsCommandsAndOptions() {
        assertThat(Captured.run("completion").output())
                .contains("_complete_taffrail", "--dry-run", "doctor", "bashcompinit");
    }

    private record Found(String name, CommandLine commandLine) {
        boolean has(String option) {
            return commandLine.getCommandSpec().findOption(option) != null;
        }
    }

    /** The leaf commands. */
    private static List<Found> commands(String name, CommandLine commandLine) {
        if (commandLine.getSubcommands().isEmpty()) {
            return List.of(new Found(name.strip(), commandLine));
        }
        return commandLine.getSubcommands().entrySet().stream()
                .flatMap(each ->
                        Stream.of(commands(name + " " + each.getKey(), each.getValue()))
                                .flatMap(List::stream))
                .toList();
    }
}
