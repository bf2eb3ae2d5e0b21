package io.taffrail.gateway.admin;

import io.taffrail.gateway.body.Body;
import io.taffrail.gateway.body.BodyReader;
import io.taffrail.gateway.body.JsonBody;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpInputMessage;
import org.springframework.http.HttpOutputMessage;
import org.springframework.http.MediaType;
import org.springframework.http.converter.AbstractHttpMessageConverter;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;

/** Reads the bodies in {@link Requests}, and each {@link StrictRequest}, as a {@link JsonBody}. */
public final class AdminRequestReader extends AbstractHttpMessageConverter<Object> {

    private final BodyReader bodies;

    public AdminRequestReader(BodyReader bodies) {
        // The last one is Spring's type for a body without a Content-Type.
        super(
                MediaType.APPLICATION_JSON,
                new MediaType("application", "*+json"),
                MediaType.APPLICATION_OCTET_STREAM);
        this.bodies = bodies;
    }

    @Override
    protected boolean supports(Class<?> type) {
        return type.getEnclosingClass() == Requests.class
                || StrictRequest.class.isAssignableFrom(type);
    }

    @Override
    public boolean canWrite(Class<?> type, @Nullable MediaType mediaType) {
        return false;
    }

    @Override
    protected void writeInternal(Object request, HttpOutputMessage to) {
        throw new IllegalStateException("requests are only read");
    }

    @Override
    protected Object readInternal(Class<?> type, HttpInputMessage message) throws IOException {
        return JsonBody.read(text(message), type, Problem::badRequest);
    }

    private byte[] text(HttpInputMessage message) throws IOException {
        HttpHeaders headers = message.getHeaders();
        var incoming =
                new BodyReader.Incoming(
                        message.getBody(),
                        headers.getContentLength(),
                        headers.getFirst(HttpHeaders.CONTENT_ENCODING),
                        headers.getFirst(HttpHeaders.CONTENT_TYPE));
        try {
            Body body = bodies.readControl(incoming);
            // The parsed objects live as long as the request, so their memory counts until its end.
            RequestContextHolder.currentRequestAttributes()
                    .registerDestructionCallback(
                            "taffrail.body", body::close, RequestAttributes.SCOPE_REQUEST);
            return body.bytes();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ProblemException(
                    Problem.overloaded("The gateway is shutting down. Retry the request."));
        }
    }
}
