package io.taffrail.bench.load;

import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.springframework.boot.web.servlet.ServletRegistrationBean;

/** The baseline of {@code bench/posts}: a node's server and filters, without a write. */
public final class EmptyHandler extends ServletRegistrationBean<HttpServlet> {

    public EmptyHandler() {
        super(new Handler(), "/empty");
    }

    private static final class Handler extends HttpServlet {
        private static final long serialVersionUID = 1L;

        @Override
        protected void doPost(HttpServletRequest request, HttpServletResponse response)
                throws IOException {
            request.getInputStream().readNBytes(request.getContentLength());
            response.setStatus(HttpServletResponse.SC_CREATED);
        }
    }
}
