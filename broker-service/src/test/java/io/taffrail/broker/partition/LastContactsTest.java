package io.taffrail.broker.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.replication.DeposedLeaderRule;
import java.util.List;
import org.junit.jupiter.api.Test;

class LastContactsTest {

    @Test
    void anIsolatedLeaderStopsConfirmingCoordinatorsBeforeItsSessionExpires() {
        var contacts = new LastContacts(new DeposedLeaderRule(2_000, 1_000), 500);
        List<Integer> isr = List.of(1, 2, 3);
        contacts.tick();
        assertThat(contacts.mayBeDeposedSoon(1, isr)).isFalse();
        contacts.tick();
        assertThat(contacts.mayBeDeposedSoon(1, isr)).isTrue();
        assertThat(contacts.isLikelyDeposed(1, isr)).isFalse();
        contacts.fetchedBy(2);
        assertThat(contacts.mayBeDeposedSoon(1, isr)).as("broker 3 can be elected").isTrue();
        contacts.fetchedBy(3);
        assertThat(contacts.mayBeDeposedSoon(1, isr)).as("only the controllers are down").isFalse();
    }
}
