package io.taffrail.schema.format;

import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Translates the Unicode escapes of JavaScript patterns, which JSON Schema uses, to Java's syntax.
 */
final class EcmaPatterns {

    /** The last alternative skips other escapes, such as that of a backslash. */
    private static final Pattern ESCAPE =
            Pattern.compile("\\\\(?:([pPu])\\{(?:(?:General_Category|gc)=)?([\\w=]+)}|.)");

    private static final Map<String, String> CATEGORIES =
            Arrays.stream(
                            """
                            Letter=L Cased_Letter=LC Uppercase_Letter=Lu Lowercase_Letter=Ll Titlecase_Letter=Lt
                            Modifier_Letter=Lm Other_Letter=Lo Mark=M Combining_Mark=M Nonspacing_Mark=Mn
                            Spacing_Mark=Mc Enclosing_Mark=Me Number=N Decimal_Number=Nd digit=Nd Letter_Number=Nl
                            Other_Number=No Punctuation=P punct=P Connector_Punctuation=Pc Dash_Punctuation=Pd
                            Open_Punctuation=Ps Close_Punctuation=Pe Initial_Punctuation=Pi Final_Punctuation=Pf
                            Other_Punctuation=Po Symbol=S Math_Symbol=Sm Currency_Symbol=Sc Modifier_Symbol=Sk
                            Other_Symbol=So Separator=Z Space_Separator=Zs Line_Separator=Zl Paragraph_Separator=Zp
                            Other=C Control=Cc cntrl=Cc Format=Cf Surrogate=Cs Private_Use=Co Unassigned=Cn
                            """
                                    .strip()
                                    .split("\\s+", -1))
                    .map(pair -> pair.split("=", -1))
                    .collect(Collectors.toUnmodifiableMap(pair -> pair[0], pair -> pair[1]));

    private static final Set<String> BINARY_PROPERTIES =
            Set.of(
                    "Alphabetic",
                    "Assigned",
                    "Emoji",
                    "Emoji_Component",
                    "Emoji_Modifier",
                    "Emoji_Modifier_Base",
                    "Emoji_Presentation",
                    "Extended_Pictographic",
                    "Ideographic",
                    "Join_Control",
                    "Lowercase",
                    "Noncharacter_Code_Point",
                    "Uppercase",
                    "White_Space");

    private EcmaPatterns() {}

    static String forJava(String regex) {
        return ESCAPE.matcher(regex)
                .replaceAll(escape -> Matcher.quoteReplacement(translate(escape)));
    }

    private static String translate(MatchResult escape) {
        String letter = escape.group(1);
        if (letter == null) {
            return escape.group();
        }
        String name = escape.group(2);
        if (letter.equals("u")) {
            return "\\x{" + name + "}";
        }
        return "\\%s{%s}"
                .formatted(
                        letter,
                        BINARY_PROPERTIES.contains(name)
                                ? "Is" + name
                                : CATEGORIES.getOrDefault(name, name));
    }
}
