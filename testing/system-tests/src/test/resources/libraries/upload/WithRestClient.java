import org.springframework.http.MediaType;
import org.springframework.web.client.RestClient;

void main(String[] args) {
    int status =
            RestClient.create()
                    .post()
                    .uri(args[0])
                    .contentType(MediaType.APPLICATION_NDJSON)
                    .body(out -> Files.copy(Path.of(args[1]), out))
                    .exchange((_, response) -> {
                        IO.print(response.bodyTo(String.class));
                        return response.getStatusCode().value();
                    });
    IO.println(status);
    System.exit(status == 200 ? 0 : 1);
}
