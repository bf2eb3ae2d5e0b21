import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.WebSocket;
import okhttp3.WebSocketListener;

List<String> lines;
int stored;

void main(String[] args) throws Exception {
    lines = Files.readAllLines(Path.of(args[1]));
    var listener =
            new WebSocketListener() {
                @Override
                public void onMessage(WebSocket socket, String frame) {
                    onResponse(frame);
                }
            };
    WebSocket socket =
            new OkHttpClient().newWebSocket(new Request.Builder().url(args[0]).build(), listener);
    for (String line : lines) {
        // OkHttp closes a socket whose queue exceeds 16 MB, and has no call that waits for it.
        while (socket.queueSize() > 8 << 20) {
            Thread.sleep(1);
        }
        socket.send(line);
    }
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
