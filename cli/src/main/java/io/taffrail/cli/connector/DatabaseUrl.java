package io.taffrail.cli.connector;

import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.GatewayClient;
import java.net.URL;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A database's address, as its own clients write it. No message quotes the URL, which may have a
 * password by mistake.
 *
 * @param tls the parameters of the URL
 */
record DatabaseUrl(
        boolean isPostgres,
        String user,
        String host,
        String port,
        String database,
        Map<String, String> tls) {

    private static final Pattern URL =
            Pattern.compile(
                    "(?:jdbc:)?(postgres|postgresql|mysql)://([^@/:]+)@([\\w.-]+|\\[[\\p{XDigit}:.]+])(?::(\\d{1,5}))?/([^/?]+)(?:\\?(.+))?");
    private static final Pattern PASSWORD = Pattern.compile("(?i)://[^/@]*:.*@|password=");

    static boolean isPostgres(String url) {
        return url.matches("(?s)(jdbc:)?postgres(ql)?:.*");
    }

    static DatabaseUrl parse(String text) {
        if (PASSWORD.matcher(text).find()) {
            throw new CommandFailure(
                    "The URL contains a password, which other users of this machine can see. Remove it, and set %s or add --ask-password."
                            .formatted(passwordVariable(isPostgres(text))));
        }
        Matcher url = URL.matcher(text);
        if (!url.matches()) {
            throw new CommandFailure(
                    "The database URL is invalid. Use postgres://USER@HOST[:PORT]/DATABASE, or mysql:// for a source.");
        }
        boolean isPostgres = isPostgres(text);
        List<String> known =
                isPostgres
                        ? List.of("sslmode", "sslrootcert", "sslcert", "sslkey")
                        : List.of("ssl-mode");
        var tls = new TreeMap<String, String>();
        for (String parameter :
                url.group(6) == null ? new String[0] : url.group(6).split("&", -1)) {
            String[] pair = parameter.split("=", 2);
            if (pair.length < 2 || !known.contains(pair[0])) {
                throw new CommandFailure(
                        "The URL parameter %s is not supported. Use %s, or a connector setting with -c."
                                .formatted(pair[0], String.join(", ", known)));
            }
            tls.put(pair[0], decoded(pair[1]));
        }
        return new DatabaseUrl(
                isPostgres,
                decoded(url.group(2)),
                url.group(3),
                Objects.requireNonNullElse(url.group(4), isPostgres ? "5432" : "3306"),
                decoded(url.group(5)),
                tls);
    }

    private static String decoded(String part) {
        try {
            return URLDecoder.decode(part.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw new CommandFailure("The database URL has an invalid escape. Write % as %25.");
        }
    }

    static String passwordVariable(boolean isPostgres) {
        return isPostgres ? "PGPASSWORD" : "MYSQL_PWD";
    }

    String postgresJdbc() {
        var query = new StringJoiner("&", "?", "").setEmptyValue("");
        tls.forEach((name, value) -> query.add(name + "=" + GatewayClient.encoded(value)));
        return "jdbc:postgresql://%s:%s/%s%s"
                .formatted(host, port, GatewayClient.encoded(database), query);
    }
}
