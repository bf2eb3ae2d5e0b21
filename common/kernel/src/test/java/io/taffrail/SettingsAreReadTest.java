package io.taffrail;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.kernel.config.BrokerConfigs;
import io.taffrail.kernel.config.CleanerConfigs;
import io.taffrail.kernel.config.ConfigConstraint;
import io.taffrail.kernel.config.ConfigKey;
import io.taffrail.kernel.config.CoordinatorConfigs;
import io.taffrail.kernel.config.GroupConfigs;
import io.taffrail.kernel.config.SchemaConfigs;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.config.TransactionConfigs;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Every accepted setting has an effect, or is declared to have none. */
@Tag("slow")
class SettingsAreReadTest {

    private final String code = code();
    private final Set<String> words =
            Pattern.compile("\\W+").splitAsStream(code).collect(Collectors.toSet());
    private final Map<String, String> constants = constants();

    @Test
    void everySettingThatClaimsAnEffectIsReadSomewhere() {
        var unread = new TreeSet<String>();
        Stream.of(TopicConfigs.all(), BrokerConfigs.all(), GroupConfigs.all())
                .flatMap(catalogue -> catalogue.keys().stream())
                .filter(SettingsAreReadTest::claimsAnEffect)
                .filter(key -> !isDefaultOfTopics(key.name()) && !isRead(key.name()))
                .forEach(key -> unread.add(key.name()));
        assertThat(unread).isEmpty();
    }

    private static boolean claimsAnEffect(ConfigKey key) {
        return key.use().hasEffect()
                && !key.documentation().contains("It has no effect")
                && !(key.constraint() instanceof ConfigConstraint.Only);
    }

    /** Topics inherit these through {@code EffectiveConfigs}, under whatever name. */
    private static boolean isDefaultOfTopics(String name) {
        return TopicConfigs.all().keys().stream()
                .flatMap(key -> key.brokerSynonyms().stream())
                .anyMatch(synonym -> synonym.name().equals(name));
    }

    private boolean isRead(String name) {
        String constant = constants.get(name);
        return code.contains('"' + name + '"') || constant != null && words.contains(constant);
    }

    /** The names of the constants, by setting. */
    private static Map<String, String> constants() {
        Map<String, String> names = new HashMap<>();
        for (Class<?> type :
                new Class<?>[] {
                    TopicConfigs.class,
                    BrokerConfigs.class,
                    CoordinatorConfigs.class,
                    CleanerConfigs.class,
                    GroupConfigs.class,
                    SchemaConfigs.class,
                    TransactionConfigs.class
                }) {
            for (Field field : type.getFields()) {
                try {
                    names.put(String.valueOf(field.get(null)), field.getName());
                } catch (IllegalAccessException e) {
                    throw new IllegalStateException(e);
                }
            }
        }
        return names;
    }

    /** All production code except the catalogue itself. */
    private static String code() {
        return Sources.in("src/main/java").stream()
                .filter(file -> !isCatalogue(file))
                .map(Sources::read)
                .collect(Collectors.joining("\n"));
    }

    private static boolean isCatalogue(Path file) {
        return Pattern.matches(
                "(Topic|Schema|Broker|Coordinator|Transaction|Cleaner|Unneeded|Absent)Configs.java",
                file.getFileName().toString());
    }
}
