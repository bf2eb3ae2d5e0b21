import java.net.http.HttpClient;
import java.net.http.WebSocket;

List<String> lines;
int stored;

void main(String[] args) throws Exception {
    lines = Files.readAllLines(Path.of(args[1]));
    var listener =
            new WebSocket.Listener() {
                final StringBuilder frame = new StringBuilder();

                @Override
                public CompletionStage<?> onText(
                        WebSocket socket, CharSequence part, boolean isLast) {
                    frame.append(part);
                    if (isLast) {
                        onResponse(frame.toString());
                        frame.setLength(0);
                    }
                    socket.request(1);
                    return null;
                }
            };
    WebSocket socket =
            HttpClient.newHttpClient()
                    .newWebSocketBuilder()
                    .buildAsync(URI.create(args[0]), listener)
                    .join();
    for (String line : lines) {
        socket.sendText(line, true).join();
    }
    Thread.currentThread().join();
}

void onResponse(String frame) {
    if (!frame.contains("\"offset\"")) {
        IO.println(frame);
        System.exit(1);
    }
    if (++stored == lines.size()) {
        IO.println("stored " + stored);
        System.exit(0);
    }
}
