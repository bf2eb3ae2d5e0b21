package io.taffrail.kernel.access;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class QuotaEntityTest {

    private static final String KEY = "producer_byte_rate";

    @Test
    void theMostSpecificQuotaApplies() {
        AccessImage image = AccessImage.EMPTY;
        // From the least to the most specific, in the order that Kafka documents.
        QuotaEntity[] entities = {
            new QuotaEntity(null, QuotaEntity.DEFAULT, null),
            new QuotaEntity(null, "app", null),
            new QuotaEntity(QuotaEntity.DEFAULT, null, null),
            new QuotaEntity(QuotaEntity.DEFAULT, QuotaEntity.DEFAULT, null),
            new QuotaEntity(QuotaEntity.DEFAULT, "app", null),
            new QuotaEntity("alice", null, null),
            new QuotaEntity("alice", QuotaEntity.DEFAULT, null),
            new QuotaEntity("alice", "app", null)
        };
        assertThat(image.quota("alice", "app", KEY)).isNull();
        for (int i = 0; i < entities.length; i++) {
            image = image.with(entities[i], KEY, (double) i);

            assertThat(image.quota("alice", "app", KEY)).as("%s", entities[i]).isEqualTo(i);
        }
        assertThat(image.quota("bob", "other", KEY)).isEqualTo(3);
    }
}
