package io.taffrail.cli.gateway;

import io.taffrail.cli.command.CommandFailure;
import java.util.ArrayList;
import java.util.List;

/** A list of keys, one on each line. A misread line would leave its key in the topic. */
final class KeysFile {
    private KeysFile() {}

    /**
     * @param name the file's, for messages, which do not quote a key
     */
    static List<String> parse(String text, String name) {
        List<String> keys = new ArrayList<>();
        int number = 0;
        for (String line : text.lines().toList()) {
            number++;
            // A spreadsheet writes separators for its empty columns.
            String key = line.replaceAll("^[\\h\\uFEFF]+|[\\h,;]+$", "");
            if (key.matches("\"[^\"\\\\]*\"")) {
                key = key.substring(1, key.length() - 1);
            } else if (key.matches("(?s)[\\[\"'#].*|[^{].*[,;\\t].*|\\{.*(?<!})")) {
                throw new CommandFailure(
                        "Line %d of %s is not a single key. Put one key on each line, without a header, comments or other columns. Put a key with a comma or semicolon in double quotes, or pass it with --key."
                                .formatted(number, name));
            }
            if (!key.isEmpty()) {
                keys.add(key);
            }
        }
        if (keys.isEmpty()) {
            throw new CommandFailure("There is no key in " + name + ". Put one on each line.");
        }
        return keys;
    }
}
