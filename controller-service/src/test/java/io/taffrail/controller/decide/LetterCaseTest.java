package io.taffrail.controller.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.controller.command.ControllerCommand.CreateTopic;
import io.taffrail.controller.command.ControllerCommand.RegisterNode;
import io.taffrail.controller.command.ControllerCommand.UpdateFeature;
import io.taffrail.kernel.config.LetterCase;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.Endpoint;
import io.taffrail.kernel.metadata.RulesLevels;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LetterCaseTest {

    private final Given given = Given.brokers(1).topic("orders", List.of(List.of(1)));

    private void startBroker(Map<String, String> settings) {
        given.when(
                new RegisterNode(
                        2,
                        "",
                        new UUID(1, 2),
                        List.of(new Endpoint(Endpoint.KAFKA, "laptop", 9092)),
                        null,
                        List.of(new UUID(2, 2)),
                        RulesLevels.SUPPORTED,
                        settings));
    }

    private static CreateTopic create(String name) {
        return new CreateTopic(name, -1, -1, List.of(List.of(1)), Map.of());
    }

    @ParameterizedTest
    @CsvSource({"Orders, orders", "__Consumer_Offsets, __consumer_offsets", "_Schemas, _schemas"})
    void theNewerNameIsRejectedWithTheOlder(String newer, String older) {
        startBroker(Map.of(LetterCase.IGNORED, "true"));

        assertThat(given.rejection(create(newer))).isEqualTo(ErrorCode.INVALID_TOPIC_EXCEPTION);
        assertThat(given.when(create(newer)).toString())
                .contains("with topic '" + older + "'", "broker 2");
    }

    @Test
    void bothNamesWorkOnceNoBrokerIgnoresCase() {
        startBroker(Map.of(LetterCase.IGNORED, "true"));
        startBroker(Map.of());

        given.when(create("Orders"));

        assertThat(given.image.topic("Orders")).isNotNull();
    }

    @Test
    void anEarlierLevelDecidesAsItsReleaseDoes() {
        startBroker(Map.of(LetterCase.IGNORED, "true"));
        given.when(new UpdateFeature(FeatureRules.RULES, (short) 9, true));

        given.when(create("Orders"));

        assertThat(given.image.topic("Orders")).isNotNull();
    }
}
