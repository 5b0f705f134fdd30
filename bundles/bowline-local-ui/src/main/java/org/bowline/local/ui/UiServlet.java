package org.bowline.local.ui;

import jakarta.servlet.Servlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.servlet.whiteboard.propertytypes.HttpWhiteboardContextSelect;
import org.osgi.service.servlet.whiteboard.propertytypes.HttpWhiteboardServletAsyncSupported;
import org.osgi.service.servlet.whiteboard.propertytypes.HttpWhiteboardServletPattern;
import org.osgi.service.servlet.whiteboard.propertytypes.HttpWhiteboardTarget;

/**
 * {@code GET /*} serves the Local UI and the files of {@link UiModules}. Asset URLs contain a content hash and can be
 * cached indefinitely. The HTML page is never cached, so browsers see an update immediately. Client-side routes return
 * the HTML page.
 *
 * <p>A page loaded just before an update requests the previous version's script, and receives a script that reloads the
 * page. While this module is unavailable, the REST module responds in its place. While the REST module is unavailable,
 * this servlet responds to API requests with status 503.
 */
@Component(service = Servlet.class)
@HttpWhiteboardServletPattern("/*")
@HttpWhiteboardServletAsyncSupported
@HttpWhiteboardContextSelect(UiContext.SELECT)
@HttpWhiteboardTarget(UiContext.TARGET)
public final class UiServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    private static final String CONTENT_POLICY = "default-src 'none'; script-src 'self' %s; style-src 'self';"
            + " img-src 'self'; connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    private static final Map<String, String> HEADERS = Map.of(
            "X-Content-Type-Options", "nosniff",
            "X-Frame-Options", "DENY",
            "Referrer-Policy", "no-referrer",
            "Cross-Origin-Opener-Policy", "same-origin",
            "Cross-Origin-Resource-Policy", "same-origin",
            "Permissions-Policy", "camera=(), microphone=(), geolocation=()");

    private static final String CACHE_FOREVER = "public, max-age=31536000, immutable";

    /** Matches client-side routes. Unlike file names, they contain no dot. API and registry paths are excluded. */
    private static final Pattern ROUTE = Pattern.compile("/(?!(api|v2|assets)(/|$))([a-z0-9-]+(/[a-z0-9-]+)*)?/?");

    /** Matches the script of any version of the Local UI. */
    private static final Pattern STALE = Pattern.compile("/assets/app-[A-Z0-9]+\\.js");

    private final transient Assets assets = new Assets();
    private final transient UiModules modules;

    @Activate
    public UiServlet(@Reference UiModules modules) {
        this.modules = modules;
    }

    @Override
    protected void service(HttpServletRequest request, HttpServletResponse response) throws IOException {
        HEADERS.forEach(response::setHeader);
        response.setHeader("Content-Security-Policy", CONTENT_POLICY.formatted(assets.importMapSource));
        switch (request.getMethod()) {
            case "GET", "HEAD" -> respond(request, response);
            default -> {
                response.setHeader("Allow", "GET, HEAD");
                response.setStatus(HttpServletResponse.SC_METHOD_NOT_ALLOWED);
            }
        }
    }

    private void respond(HttpServletRequest request, HttpServletResponse response) throws IOException {
        String path = request.getPathInfo() == null ? "/" : request.getPathInfo();
        Optional<Asset> file = assets.find(path).or(() -> modules.find(path));
        if (file.isPresent()) {
            send(file.get(), 200, path.startsWith("/assets/") ? CACHE_FOREVER : "no-cache", request, response);
        } else if (ROUTE.matcher(path).matches()) {
            send(assets.page, 200, "no-store", request, response);
        } else if (path.startsWith("/api/v1/")) {
            response.setHeader("Retry-After", "1");
            send(assets.apiUnavailable, 503, "no-store", request, response);
        } else if (STALE.matcher(path).matches()) {
            send(assets.reload, 200, "no-store", request, response);
        } else {
            send(assets.notFound, 404, "no-store", request, response);
        }
    }

    private void send(
            Asset asset, int status, String cacheControl, HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        response.setHeader("Cache-Control", cacheControl);
        response.setHeader("ETag", asset.etag());
        if (status == 200 && asset.etag().equals(request.getHeader("If-None-Match"))) {
            response.setStatus(HttpServletResponse.SC_NOT_MODIFIED);
            return;
        }
        response.setStatus(status);
        response.setContentType(asset.type());
        response.setContentLength(asset.bytes().length);
        if (!"HEAD".equals(request.getMethod())) {
            AssetStream.send(asset.bytes(), request, response);
        }
    }
}
