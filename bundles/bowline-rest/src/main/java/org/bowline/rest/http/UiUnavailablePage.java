package org.bowline.rest.http;

import jakarta.servlet.Servlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;
import org.bowline.api.StartupProblem;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.servlet.whiteboard.propertytypes.HttpWhiteboardContextSelect;
import org.osgi.service.servlet.whiteboard.propertytypes.HttpWhiteboardServletPattern;
import org.osgi.service.servlet.whiteboard.propertytypes.HttpWhiteboardTarget;

/**
 * Serves a placeholder while the Local UI is being replaced, so that browsers are not left on an error page. The
 * placeholder page reloads automatically. If a browser has already loaded the real page and then requests its script,
 * it receives a script that triggers a reload.
 */
@Component(service = Servlet.class)
@HttpWhiteboardServletPattern("/*")
@HttpWhiteboardContextSelect(UiUnavailableContext.SELECT)
@HttpWhiteboardTarget(RestContext.TARGET)
public final class UiUnavailablePage extends HttpServlet {
    private static final String PAGE = """
            <!doctype html>
            <html lang="en">
              <head>
                <meta charset="utf-8">
                <meta name="viewport" content="width=device-width, initial-scale=1">
                <meta name="color-scheme" content="light dark">
                <meta http-equiv="refresh" content="1">
                <title>Bowline</title>
              </head>
              <body>
                <h1>The Local UI is unavailable</h1>
                <p>%s</p>
                <p>This page reloads every second.</p>
              </body>
            </html>
            """;

    private static final String RELOAD_SCRIPT = "setTimeout(() => location.reload(), 1000);\n";

    @Reference(
            target = StartupProblem.INSTALLER_FILTER,
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC)
    @Nullable
    volatile Supplier<?> installer;

    @Override
    protected void service(HttpServletRequest request, HttpServletResponse response) throws IOException {
        boolean script = String.valueOf(request.getPathInfo()).matches("/assets/app-\\w+\\.js");
        response.setStatus(
                script
                        ? HttpServletResponse.SC_OK // browsers do not run a script served with an error status
                        : HttpServletResponse.SC_SERVICE_UNAVAILABLE);
        response.setHeader("Retry-After", "1");
        response.setHeader("Cache-Control", "no-store");
        response.setHeader("X-Content-Type-Options", "nosniff");
        response.setHeader("Content-Security-Policy", "default-src 'none'; frame-ancestors 'none'");
        response.setContentType(script ? "text/javascript; charset=utf-8" : "text/html; charset=utf-8");
        byte[] body = (script ? RELOAD_SCRIPT : PAGE.formatted(reason())).getBytes(StandardCharsets.UTF_8);
        response.setContentLength(body.length);
        if (!"HEAD".equals(request.getMethod())) {
            response.getOutputStream().write(body);
        }
    }

    private String reason() {
        String problem = StartupProblem.description(installer);
        if (!problem.isEmpty()) {
            return "Part of the agent cannot start: "
                    + problem.replace("&", "&amp;").replace("<", "&lt;");
        }
        return StartupProblem.isUpdating(installer)
                ? "The Local UI is being updated."
                : "The agent is starting, or the Local UI is not installed. You can use the bowline command instead.";
    }
}
