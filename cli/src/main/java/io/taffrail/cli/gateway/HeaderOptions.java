package io.taffrail.cli.gateway;

import io.taffrail.cli.command.CommandFailure;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Option;

/** The headers that a webhook or a target sends. Their values are secrets, which errors omit. */
final class HeaderOptions {

    @Option(
            names = "--header",
            paramLabel = "NAME=VALUE",
            description =
                    "A header of each request. Repeatable. The specified headers replace all current ones.")
    private List<String> literal = List.of();

    @Option(
            names = "--header-env",
            paramLabel = "NAME=VARIABLE",
            description =
                    "Like --header, with the value of an environment variable, which other users and the shell's history do not see.")
    private List<String> fromEnvironment = List.of();

    @Option(names = "--no-headers", description = "Remove all headers.")
    private boolean removesHeaders;

    /** The fields of the request. */
    Map<String, Object> body() {
        Map<String, String> headers = new LinkedHashMap<>();
        literal.forEach(each -> add(headers, "--header", each, value -> value));
        fromEnvironment.forEach(
                each -> add(headers, "--header-env", each, HeaderOptions::variable));
        if (removesHeaders && !headers.isEmpty()) {
            throw new CommandFailure("--no-headers removes all headers. Omit it to replace them.");
        }
        return removesHeaders || !headers.isEmpty() ? Map.of("headers", headers) : Map.of();
    }

    private static void add(
            Map<String, String> headers, String option, String text, UnaryOperator<String> value) {
        String[] parts = text.split("=", 2);
        // In curl's form, the part before = would be most of a credential.
        if (parts.length < 2 || !parts[0].matches("[^\\s:]+")) {
            throw new CommandFailure(
                    "%s does not start with a header name and =. Use %s X-Api-Key=…"
                            .formatted(option, option));
        }
        if (headers.put(parts[0], value.apply(parts[1])) != null) {
            throw new CommandFailure("Header " + parts[0] + " is repeated. Specify it once.");
        }
    }

    private static String variable(String name) {
        if (!name.matches("[A-Za-z_]\\w*")) {
            throw new CommandFailure(
                    "--header-env needs the name of a variable. Write it without $.");
        }
        String value = System.getenv(name);
        if (value == null || value.isEmpty()) {
            throw new CommandFailure(
                    "The variable %s of --header-env is empty or not set. Export it first."
                            .formatted(name));
        }
        return value;
    }
}
