package io.taffrail.plan;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Masks the settings and traces of a connector. A Kafka Connect worker returns them in clear text,
 * and many plugins do not declare their secrets, so a value is shown only if it is known to be
 * harmless.
 *
 * @param passwords the settings that the plugin declares as passwords
 */
public record ConnectorSecrets(Set<String> passwords) {

    public static final String MASK = "(hidden)";

    private static final String SECRET_WORDS =
            "pass(?:word|phrase|wd)?|pwd|secret|token|jaas|credentials?|authorization|(?:private|api|access|account)[._-]?key";
    private static final Pattern SECRET_NAME = pattern(SECRET_WORDS + "|user\\.info");

    /** The last words of the names of settings that describe structure or identify something. */
    private static final Pattern HARMLESS_NAME =
            pattern(
                    "(?:^|[._-])(?:name|class|type|topics?|regex|converter|transforms|predicates?|file|mode|format|fields?|prefix|tables?|database|databasename|dbname|schema|(?:in|ex)clude\\.list|host|hostname|port|servers|user|username|region|protocol|mechanism|tolerance|policy|strategy|sslmode|max|ms|size|bytes|records|retries|partitions|factor|timeout|interval)$");

    private static final Pattern HARMLESS_VALUE =
            pattern("[\\p{L}\\w .,:/*+?$^|\\\\(){}\\[\\]-]*+");

    /** A reference to a config provider names the place of a secret, not the secret. */
    private static final Pattern NEVER_SECRET = pattern("|true|false|\\$\\{[^}]++}");

    /** Groups: scheme, user information, hosts, path, parameters. */
    private static final Pattern URL =
            pattern(
                    "([a-z][a-z0-9+:.-]{0,40}://)([^\\s/?;]*@)?((?:[\\w.-]++|\\[[\\da-f:]++])(?::\\d{1,5})?(?:,[\\w.-]++(?::\\d{1,5})?){0,20})(/[^\\s?;@]*+)?([?;][^\\s@]*+)?");

    private static final Pattern PARAMETER = pattern("(?<=[?;&])(?:([\\w.-]++)=)?([^;&]++)");
    private static final Pattern URL_IN_TEXT =
            pattern("\\b[a-z][a-z0-9+:.-]{0,40}://\\S*[^\\s.,)'\"]");

    /** The text after these prefixes is a secret, even if it came from a config provider. */
    private static final Pattern SECRET_IN_TEXT =
            pattern(
                    "((?:"
                            + SECRET_WORDS
                            + ")[\"']?\\s{0,3}[=:]\\s{0,3}|\\b(?=(?:Bearer|Basic) )|jdbc:oracle:\\w{1,10}:)(?:\"[^\"\\n]*+\"|'[^'\\n]*+'|(?:(?:Bearer|Basic) )?[^\\s;&]++)");

    private static final Pattern PEM = pattern("(?s)-----BEGIN .*?(?:-----END [A-Z ]++-----|\\z)");
    private static final Pattern FRAME = pattern("\\s++at [\\w$./<>@-]++\\([\\w$.: ]*+\\).*");
    private static final Pattern SEPARATOR = pattern("[\\s/:@;&=?,\"']++");

    /** Shorter parts of a masked value are too likely to be ordinary words or numbers. */
    private static final int PART_LENGTH_MIN = 4;

    private static Pattern pattern(String regex) {
        return Pattern.compile(regex, Pattern.CASE_INSENSITIVE);
    }

    /** The value as it may be displayed. */
    public String mask(String setting, String value) {
        if (NEVER_SECRET.matcher(value).matches()) {
            return value;
        }
        if (passwords.contains(setting) || SECRET_NAME.matcher(setting).find()) {
            return MASK;
        }
        if (setting.equals("transforms.row.columns")) {
            // These are names and types, which an error about a record must be able to quote.
            return value;
        }
        if (value.contains("://")) {
            return maskUrl(value);
        }
        return HARMLESS_NAME.matcher(setting).find() && HARMLESS_VALUE.matcher(value).matches()
                ? value
                : MASK;
    }

    /** Keeps the scheme and hosts. Except in JDBC, a path can be a secret, as that of a webhook. */
    private String maskUrl(String value) {
        Matcher url = URL.matcher(value);
        if (!url.matches()) {
            return MASK;
        }
        var shown = new StringBuilder(url.group(1));
        shown.append(url.group(2) == null ? "" : MASK + "@").append(url.group(3));
        String path = url.group(4);
        if (path != null) {
            boolean isHarmless =
                    path.equals("/") || (value.startsWith("jdbc:") && path.matches("[\\w/.-]*"));
            shown.append(isHarmless ? path : "/" + MASK);
        }
        if (url.group(5) != null) {
            shown.append(replace(PARAMETER, url.group(5), this::maskParameter));
        }
        return shown.toString();
    }

    private String maskParameter(MatchResult parameter) {
        String name = parameter.group(1);
        String value = parameter.group(2);
        return name == null
                ? MASK
                : name + "=" + (value.contains("://") ? MASK : mask(name, value));
    }

    /**
     * A trace or error message without the masked values of the configuration, their parts, and
     * anything else that has the form of a credential.
     */
    public String maskText(String text, Map<String, String> config) {
        if (text.isEmpty()) {
            return text;
        }
        List<Pattern> secrets =
                config.entrySet().stream()
                        .flatMap(each -> maskedParts(each.getKey(), each.getValue()))
                        .distinct()
                        .sorted(Comparator.comparingInt(String::length).reversed())
                        .map(ConnectorSecrets::occurrence)
                        .toList();
        return Stream.of(PEM.matcher(text).replaceAll(MASK).split("\n", -1))
                .map(line -> FRAME.matcher(line).matches() ? line : maskLine(line, secrets))
                .collect(Collectors.joining("\n"));
    }

    private String maskLine(String line, List<Pattern> secrets) {
        String masked = replace(URL_IN_TEXT, line, url -> maskUrl(url.group()));
        masked = replace(SECRET_IN_TEXT, masked, secret -> secret.group(1) + MASK);
        for (Pattern secret : secrets) {
            masked = secret.matcher(masked).replaceAll(MASK);
        }
        return masked;
    }

    private Stream<String> maskedParts(String setting, String value) {
        String shown = mask(setting, value);
        if (shown.equals(value) || value.isBlank()) {
            return Stream.empty();
        }
        Set<String> shownParts = SEPARATOR.splitAsStream(shown).collect(Collectors.toSet());
        return Stream.concat(
                Stream.of(value),
                SEPARATOR
                        .splitAsStream(value)
                        .filter(part ->
                                part.length() >= PART_LENGTH_MIN && !shownParts.contains(part)));
    }

    private static Pattern occurrence(String secret) {
        return Pattern.compile("(?<!\\p{Alnum})" + Pattern.quote(secret) + "(?!\\p{Alnum})");
    }

    private static String replace(Pattern pattern, String text, Function<MatchResult, String> by) {
        return pattern.matcher(text).replaceAll(match -> Matcher.quoteReplacement(by.apply(match)));
    }

    /**
     * Replaces each value that is written back as it was displayed with the stored value.
     *
     * @throws PlanException if any other value contains the mask
     */
    public Map<String, String> restore(Map<String, String> given, Map<String, String> stored) {
        var restored = new TreeMap<>(given);
        given.forEach((setting, value) -> {
            if (!value.contains(MASK)) {
                return;
            }
            String before = stored.get(setting);
            if (before == null || !mask(setting, before).equals(value)) {
                throw PlanException.invalid(
                        "The setting %s contains %s, but matches no stored value. Specify its full value.",
                        setting, MASK);
            }
            restored.put(setting, before);
        });
        return restored;
    }
}
