package io.taffrail.gateway.ws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.kernel.runtime.Clock;
import org.junit.jupiter.api.Test;

class NoticeQueueTest {

    @Test
    void noticesWaitInOrderUntilTheClientReads() {
        var client = new SlowClient(0);
        var socket = new Socket(client, Clock.system());
        var notices = new NoticeQueue(socket);
        var all = new StringBuilder();
        for (int i = 0; i < 20_000; i++) {
            String notice = "<" + i + ">";
            notices.send(new JsonBytes(8).ascii(notice));
            all.append('\u0081').append((char) notice.length()).append(notice);
        }
        await().until(() -> socket.unsentBytes() == all.length());

        client.room = Integer.MAX_VALUE;
        socket.drain();
        assertThat(client.text()).isEqualTo(all.toString());
        assertThat(socket.isClosed()).isFalse();
    }
}
