package io.taffrail.protocol.access;

import static io.taffrail.kernel.access.QuotaKey.CONNECTION_CREATION_RATE;
import static io.taffrail.kernel.access.QuotaKey.CONSUMER_BYTE_RATE;
import static io.taffrail.kernel.access.QuotaKey.CONTROLLER_MUTATION_RATE;
import static io.taffrail.kernel.access.QuotaKey.PRODUCER_BYTE_RATE;
import static io.taffrail.kernel.access.QuotaKey.REQUEST_PERCENTAGE;
import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.kernel.access.AccessImage;
import io.taffrail.kernel.access.QuotaEntity;
import io.taffrail.kernel.access.QuotaKey;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ClientQuotasTest {

    private static final long HOUR_MS = 3_600_000;

    private AccessImage image = AccessImage.EMPTY;
    private final ClientQuotas quotas = new ClientQuotas(() -> image);
    private long nowMs = -5_000;

    @Test
    void withoutAQuotaNoClientIsThrottled() {
        assertThat(quotas.areSet()).isFalse();
        assertThat(produce("alice", "app", 1e12)).isZero();
        assertThat(quotas.size()).isZero();
    }

    @Test
    void usageAboveTheTenSecondAverageIsThrottled() {
        limit(new QuotaEntity("alice", null, null), PRODUCER_BYTE_RATE, 1_000);

        assertThat(produce("alice", "app", 10_000)).isZero();
        assertThat(produce("alice", "app", 5_000)).isEqualTo(5_000);
    }

    /** A client that honours its throttle times stays within the quota in the long run. */
    @Test
    void aClientThatHonoursThrottleTimesStaysWithinItsQuota() {
        for (int seed = 0; seed < 20; seed++) {
            var random = new Random(seed);
            double perSecond = 1_000 + random.nextInt(100_000);
            String user = "user-" + seed;
            limit(new QuotaEntity(user, null, null), PRODUCER_BYTE_RATE, perSecond);
            long startMs = nowMs;
            double sent = 0;
            while (nowMs - startMs < HOUR_MS) {
                int bytes = 1 + random.nextInt((int) perSecond * 3);
                sent += bytes;
                nowMs += random.nextInt(20) + produce(user, "app", bytes);
            }
            double seconds = (nowMs - startMs) / 1_000.0;

            assertThat(sent / seconds)
                    .as("seed %d", seed)
                    .isBetween(perSecond * 0.8, perSecond * 1.1);
        }
    }

    @Test
    void clientsOfAUserShareTheQuotaOfTheUser() {
        limit(new QuotaEntity("alice", null, null), CONSUMER_BYTE_RATE, 1_000);

        assertThat(count("alice", "one", CONSUMER_BYTE_RATE, 10_000)).isZero();
        assertThat(count("alice", "two", CONSUMER_BYTE_RATE, 10_000)).isPositive();
    }

    @Test
    void aDefaultQuotaAppliesToEachEntitySeparately() {
        limit(new QuotaEntity(null, QuotaEntity.DEFAULT, null), CONSUMER_BYTE_RATE, 1_000);

        assertThat(count("alice", "one", CONSUMER_BYTE_RATE, 10_000)).isZero();
        assertThat(count("alice", "two", CONSUMER_BYTE_RATE, 10_000)).isZero();
        assertThat(count("bob", "two", CONSUMER_BYTE_RATE, 10_000)).isPositive();
    }

    @Test
    void requestTimeThrottlingIsLimitedToOneSecond() {
        limit(new QuotaEntity("alice", null, null), REQUEST_PERCENTAGE, 0.01);

        assertThat(count("alice", "app", REQUEST_PERCENTAGE, 1e6)).isEqualTo(1_000);
    }

    @Test
    void partitionsAreCreatedInABurstAndThrottledAfterwards() {
        limit(new QuotaEntity("alice", null, null), CONTROLLER_MUTATION_RATE, 2);

        assertThat(count("alice", "app", CONTROLLER_MUTATION_RATE, 22)).isZero();
        assertThat(count("alice", "app", CONTROLLER_MUTATION_RATE, 10)).isEqualTo(5_000);
        nowMs += 4_000;
        assertThat(quotas.throttleMs("alice", "app", CONTROLLER_MUTATION_RATE, nowMs))
                .isEqualTo(1_000);
        assertThat(count("alice", "app", CONTROLLER_MUTATION_RATE, -10)).as("given back").isZero();
    }

    @Test
    void anAddressConnectsAtMostAtItsQuotaRate() {
        limit(new QuotaEntity(null, null, "10.0.0.7"), CONNECTION_CREATION_RATE, 1);

        int taken = 0;
        for (int i = 0; i < 100; i++) {
            taken += quotas.countConnection("10.0.0.7", nowMs) == 0 ? 1 : 0;
        }

        assertThat(taken).isEqualTo(10);
        assertThat(quotas.countConnection("10.0.0.8", nowMs)).isZero();
    }

    @Test
    void inactiveClientsExpire() {
        limit(new QuotaEntity(null, QuotaEntity.DEFAULT, null), PRODUCER_BYTE_RATE, 1_000);
        for (int i = 0; i < 1_000; i++) {
            produce("alice", "app-" + i, 1);
        }

        nowMs += HOUR_MS;
        produce("alice", "app", 1);

        assertThat(quotas.size()).isEqualTo(1);
    }

    private void limit(QuotaEntity entity, QuotaKey key, double value) {
        image = image.with(entity, key.wireName(), value);
    }

    private long produce(String user, String clientId, double bytes) {
        return count(user, clientId, PRODUCER_BYTE_RATE, bytes);
    }

    private long count(String user, String clientId, QuotaKey key, double amount) {
        return quotas.count(user, clientId, key, amount, nowMs);
    }
}
