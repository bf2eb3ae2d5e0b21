import org.springframework.web.socket.CloseStatus;
import org.springframework.web.socket.TextMessage;
import org.springframework.web.socket.WebSocketSession;
import org.springframework.web.socket.client.standard.StandardWebSocketClient;
import org.springframework.web.socket.handler.TextWebSocketHandler;

long rate;
long count;
long offset;
long startNs;

void main(String[] args) {
    rate = Long.parseLong(args[1]);
    count = Long.parseLong(args[2]);
    var closed = new CompletableFuture<CloseStatus>();
    var handler =
            new TextWebSocketHandler() {
                @Override
                protected void handleTextMessage(WebSocketSession session, TextMessage frame)
                        throws IOException {
                    if (offset < count && process(frame.getPayload())) {
                        session.close();
                    }
                }

                @Override
                public void afterConnectionClosed(WebSocketSession session, CloseStatus status) {
                    closed.complete(status);
                }
            };
    var client = new StandardWebSocketClient();
    // Many programs start at once, so a TLS handshake can exceed the default of 5 s.
    client.setUserProperties(Map.of("org.apache.tomcat.websocket.IO_TIMEOUT_MS", "60000"));
    client.execute(handler, args[0]).join();
    IO.println("closed with " + closed.join());
}

/** Returns true after the last record, once the test has sent a line. */
boolean process(String frame) {
    if (frame.contains("\"type\":\"assigned\"")) {
        startNs = System.nanoTime();
        return false;
    }
    if (!frame.contains("\"offset\":" + offset++ + ",")) {
        IO.println("unexpected " + frame);
        System.exit(1);
    }
    long aheadNs = startNs + offset * 1_000_000_000L / rate - System.nanoTime();
    if (aheadNs > 1_000_000) {
        LockSupport.parkNanos(aheadNs);
    }
    if (offset < count) {
        return false;
    }
    IO.println("processed");
    IO.readln();
    return true;
}
