import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.Response;
import okhttp3.WebSocket;
import okhttp3.WebSocketListener;

long rate;
long count;
long offset;
long startNs;

void main(String[] args) {
    rate = Long.parseLong(args[1]);
    count = Long.parseLong(args[2]);
    var listener =
            new WebSocketListener() {
                @Override
                public void onMessage(WebSocket socket, String frame) {
                    if (process(frame)) {
                        socket.close(1000, null);
                        // Another thread sends the close frame, and this one must read no more.
                        IO.readln();
                    }
                }

                @Override
                public void onClosing(WebSocket socket, int code, String reason) {
                    IO.println("closed with " + code);
                    System.exit(1);
                }

                @Override
                public void onFailure(WebSocket socket, Throwable error, Response response) {
                    error.printStackTrace();
                    System.exit(1);
                }
            };
    new OkHttpClient().newWebSocket(new Request.Builder().url(args[0]).build(), listener);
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
