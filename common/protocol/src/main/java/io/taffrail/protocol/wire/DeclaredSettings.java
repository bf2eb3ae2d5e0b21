package io.taffrail.protocol.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.taffrail.kernel.config.AlertConfigs;
import io.taffrail.kernel.config.ClusterSettings;
import io.taffrail.kernel.config.LetterCase;
import io.taffrail.kernel.config.PassiveMode;
import io.taffrail.kernel.config.Protections;
import io.taffrail.kernel.config.TierConfigs;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.BrokerRegistrationRequestData;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/** A tagged field of BrokerRegistration with {@link ClusterSettings} and {@link Protections}. */
public final class DeclaredSettings {

    private static final int TAG = 10_000;

    private DeclaredSettings() {}

    public static void write(BrokerRegistrationRequestData request, Map<String, String> settings) {
        String lines =
                settings.entrySet().stream()
                        .map(each -> each.getKey() + "=" + each.getValue())
                        .collect(Collectors.joining("\n"));
        request.unknownTaggedFields().add(new RawTaggedField(TAG, lines.getBytes(UTF_8)));
    }

    public static Map<String, String> read(BrokerRegistrationRequestData request) {
        Map<String, String> given =
                request.unknownTaggedFields().stream()
                        .filter(field -> field.tag() == TAG)
                        .flatMap(field -> new String(field.data(), UTF_8).lines())
                        .map(line -> line.split("=", 2))
                        .filter(parts -> parts.length == 2)
                        .collect(
                                Collectors.toMap(
                                        parts -> parts[0], parts -> parts[1], (_, last) -> last));
        var declared = new TreeMap<>(ClusterSettings.declaredIn(given));
        for (String name :
                List.of(
                        Protections.SETTING,
                        TierConfigs.DECLARED,
                        TierConfigs.URL,
                        LetterCase.IGNORED,
                        PassiveMode.SETTING,
                        AlertConfigs.DECLARED_TOPIC)) {
            declared.compute(name, (_, _) -> given.get(name));
        }
        return declared;
    }
}
