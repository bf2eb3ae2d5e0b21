package io.taffrail.schema;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AffinityTest {

    @ParameterizedTest
    @CsvSource({
        "orders-value, orders, TOPIC",
        ":.eu:orders-value, orders, TOPIC",
        "orders-shop.Order, orders, TOPIC",
        "aliased-value, orders, TOPIC",
        "shop.Order, orders, RECORD",
        "custom-name, orders, POSSIBLE",
        "orders-value, east.orders, POSSIBLE",
        "orders-value, orders.DLT, POSSIBLE",
        "orders-value, orders-retry-2, POSSIBLE",
        "orders-key, orders, NONE",
        "orders-value, orders-raw, NONE",
        "orders-eu-value, orders, NONE",
        "orders-eu-shop.Order, orders, NONE"
    })
    void aSubjectIsRelatedToTheValuesOfATopicByItsName(
            String subject, String topic, Affinity expected) {
        assertThat(Affinity.of(subject, topic, false, "aliased-value", "shop.Order"::equals))
                .isEqualTo(expected);
    }
}
