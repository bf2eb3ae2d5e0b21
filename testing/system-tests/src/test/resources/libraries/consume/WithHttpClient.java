import java.net.http.HttpClient;
import java.net.http.WebSocket;

long rate;
long count;
long offset;
long startNs;

void main(String[] args) {
    rate = Long.parseLong(args[1]);
    count = Long.parseLong(args[2]);
    var closed = new CompletableFuture<Integer>();
    var listener =
            new WebSocket.Listener() {
                final StringBuilder frame = new StringBuilder();

                @Override
                public CompletionStage<?> onText(
                        WebSocket socket, CharSequence part, boolean isLast) {
                    frame.append(part);
                    if (isLast && process(frame.toString())) {
                        socket.sendClose(WebSocket.NORMAL_CLOSURE, "");
                        return null;
                    }
                    frame.setLength(isLast ? 0 : frame.length());
                    socket.request(1);
                    return null;
                }

                @Override
                public CompletionStage<?> onClose(WebSocket socket, int code, String reason) {
                    closed.complete(code);
                    return null;
                }

                @Override
                public void onError(WebSocket socket, Throwable error) {
                    closed.completeExceptionally(error);
                }
            };
    HttpClient.newHttpClient()
            .newWebSocketBuilder()
            .buildAsync(URI.create(args[0]), listener)
            .join();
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
