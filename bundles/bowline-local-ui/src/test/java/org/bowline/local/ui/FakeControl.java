package org.bowline.local.ui;

import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;

/**
 * {@code GET /fake/<state>} switches the fake agent's state while pages are open. {@code GET /fake/end} closes the
 * event streams. {@code GET /fake/events?from=<n>} returns the events after the first n.
 */
final class FakeControl extends HttpServlet {
    private static final long serialVersionUID = 1L;

    private final transient FakeState state;

    FakeControl(FakeState state) {
        this.state = state;
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        if (request.getPathInfo().equals("/events")) {
            response.setContentType("application/json");
            int from = Integer.parseInt(request.getParameter("from"));
            response.getWriter().write(state.since(from));
            return;
        }
        if (request.getPathInfo().equals("/end")) {
            state.end();
        } else {
            state.set(request.getPathInfo().substring(1));
        }
        response.setStatus(HttpServletResponse.SC_NO_CONTENT);
    }
}
