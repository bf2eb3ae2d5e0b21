import okhttp3.MediaType;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.RequestBody;
import okio.BufferedSink;

void main(String[] args) throws Exception {
    var lines =
            new RequestBody() {
                @Override
                public MediaType contentType() {
                    return MediaType.get("application/x-ndjson");
                }

                @Override
                public void writeTo(BufferedSink sink) throws IOException {
                    Files.copy(Path.of(args[1]), sink.outputStream());
                }
            };
    var request = new Request.Builder().url(args[0]).post(lines).build();
    try (var response = new OkHttpClient().newCall(request).execute()) {
        IO.println(response.body().string() + response.code());
        System.exit(response.code() == 200 ? 0 : 1);
    }
}
