package org.bowline.rest;

import jakarta.servlet.Servlet;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.bowline.api.RefusedException;
import org.bowline.api.StartupProblem;
import org.bowline.rest.http.ApiServlet;
import org.bowline.rest.http.RestServlet;
import org.bowline.rest.http.Route;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;

/**
 * {@code /api/v1/*}, where no other servlet is: answers 404 for a path that does not exist, and for one whose module is
 * not there now the reason.
 */
@Component(service = Servlet.class)
@RestServlet(servlet_pattern = "/*")
public final class UnavailableServlet extends ApiServlet {
    /** The paths of all other servlets. */
    private static final Pattern KNOWN = Pattern.compile(
            "/(alerts/test|diagnostics/state|events|health|metrics|openapi\\.yaml|setup|shell"
                    + "|host/(backup|restore|reboot|poweroff)|certificate|session(/password)?|(sessions|users)(/.*)?"
                    + "|(audit|cluster|config|content|group/aside|hosts|images|join-tokens|leader|link|logs|operations|registry|support-bundle|sync|tokens|updates|uploads)(/.*)?)");

    @Override
    public List<Route> routes() {
        return List.of();
    }

    @Override
    protected RefusedException unknown(String path, @Nullable Supplier<?> installer) {
        return KNOWN.matcher(path).matches()
                ? StartupProblem.refusal(installer, "What answers " + path)
                : super.unknown(path, installer);
    }
}
