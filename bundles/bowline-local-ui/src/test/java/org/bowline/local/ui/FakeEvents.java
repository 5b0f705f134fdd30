package org.bowline.local.ui;

import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;

/** Serves {@code GET /api/v1/events}: a snapshot, followed by each change. */
final class FakeEvents extends HttpServlet {
    private static final long serialVersionUID = 1L;

    private final transient FakeState state;

    FakeEvents(FakeState state) {
        this.state = state;
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        response.setContentType("text/event-stream");
        response.setCharacterEncoding("UTF-8");
        state.stream(event -> {
            response.getWriter().write(event);
            response.flushBuffer();
        });
    }
}
