package io.taffrail.systemtest.http;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** A command on a page of the manual, and the output shown below it. */
public record ConsoleStep(String command, String output) {

    /** The commands of all {@code console} blocks of a page, in order. */
    public static List<ConsoleStep> of(String page) {
        List<ConsoleStep> steps = new ArrayList<>();
        var blocks = Pattern.compile("```console\n(.*?)```", Pattern.DOTALL).matcher(page);
        while (blocks.find()) {
            String command = null;
            var output = new StringBuilder();
            for (String line : blocks.group(1).split("\n")) {
                if (line.startsWith("$ ")) {
                    if (command != null) {
                        steps.add(new ConsoleStep(command, output.toString().strip()));
                    }
                    command = line.substring(2);
                    output.setLength(0);
                } else {
                    output.append(line).append('\n');
                }
            }
            if (command != null) {
                steps.add(new ConsoleStep(command, output.toString().strip()));
            }
        }
        return steps;
    }

    /** The actual output must contain this. A stream may print more before and after it. */
    public static Pattern pattern(String output) {
        return Pattern.compile(".*" + part(output).pattern() + ".*", Pattern.DOTALL);
    }

    /**
     * Matches the text exactly, except that times and topic ids may differ, and … matches anything.
     */
    static Pattern part(String output) {
        String exact =
                Pattern.quote(output)
                        .replaceAll("\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z", "…")
                        .replaceAll("@[0-9a-f]{8}:", "@…:")
                        .replace("…", "\\E.*?\\Q");
        return Pattern.compile(exact, Pattern.DOTALL);
    }
}
