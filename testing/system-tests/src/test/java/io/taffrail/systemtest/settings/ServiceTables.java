package io.taffrail.systemtest.settings;

import io.taffrail.systemtest.SourceTree;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Generates the Markdown table of a service's properties. Names and defaults come from the record,
 * and descriptions from its comment in the source file.
 */
final class ServiceTables {

    private static final Pattern PARAMETER =
            Pattern.compile("@param (\\w+) (.*?)(?=\\s*@param|\\s*$)", Pattern.DOTALL);

    private ServiceTables() {}

    /**
     * @param module the module with its source, relative to the repository root
     */
    static String of(Class<?> properties, String module) throws IOException {
        String name = properties.getName().replace('.', '/') + ".java";
        String source = Files.readString(SourceTree.resolve(module, "src/main/java", name));
        String prefix = properties.getAnnotation(ConfigurationProperties.class).value();
        return "| Setting | Default | Description |\n|---|---|---|\n"
                + rows(properties, source, prefix);
    }

    private static String rows(Class<?> properties, String source, String prefix) {
        Map<String, String> meanings = meanings(source, properties.getSimpleName());
        var rows = new StringBuilder();
        for (RecordComponent component : properties.getRecordComponents()) {
            String name = prefix + "." + kebab(component.getName());
            if (component.getType().isRecord()) {
                rows.append(rows(component.getType(), source, name));
            } else if (!component.getType().equals(Map.class)) {
                rows.append(
                        "| `%s` | %s | %s |\n"
                                .formatted(
                                        name,
                                        defaultOf(properties, component),
                                        meanings.get(component.getName())));
            }
        }
        return rows.toString();
    }

    private static String kebab(String name) {
        return name.replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT);
    }

    /** The annotation is on the constructor parameter. */
    private static String defaultOf(Class<?> properties, RecordComponent component) {
        for (var parameter : properties.getDeclaredConstructors()[0].getParameters()) {
            DefaultValue value = parameter.getAnnotation(DefaultValue.class);
            if (parameter.getName().equals(component.getName()) && value != null) {
                String text = String.join(",", value.value());
                return text.isEmpty() ? "none" : "`" + text + "`";
            }
        }
        return "none";
    }

    /** The description of each component in the record's comment. */
    private static Map<String, String> meanings(String source, String record) {
        int end = source.lastIndexOf("*/", source.indexOf("record " + record + "("));
        String comment =
                source.substring(source.lastIndexOf("/**", end), end)
                        .replaceAll("\\n\\s*\\* ?", " ")
                        .replaceAll("\\{@\\w+ ([^}]*)}", "`$1`")
                        .replaceAll("\\s+", " ");
        var meanings = new HashMap<String, String>();
        Matcher parameters = PARAMETER.matcher(comment);
        while (parameters.find()) {
            String text = parameters.group(2).strip();
            meanings.put(
                    parameters.group(1),
                    Character.toUpperCase(text.charAt(0)) + text.substring(1).replace("|", "\\|"));
        }
        return meanings;
    }
}
