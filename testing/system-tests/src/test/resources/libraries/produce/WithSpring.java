import org.springframework.web.socket.TextMessage;
import org.springframework.web.socket.WebSocketSession;
import org.springframework.web.socket.client.standard.StandardWebSocketClient;
import org.springframework.web.socket.handler.TextWebSocketHandler;

List<String> lines;
int stored;

void main(String[] args) throws Exception {
    lines = Files.readAllLines(Path.of(args[1]));
    var handler =
            new TextWebSocketHandler() {
                @Override
                protected void handleTextMessage(WebSocketSession session, TextMessage frame) {
                    onResponse(frame.getPayload());
                }
            };
    WebSocketSession session = new StandardWebSocketClient().execute(handler, args[0]).join();
    for (String line : lines) {
        session.sendMessage(new TextMessage(line));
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
