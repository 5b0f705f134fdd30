package org.bowline.rest.http;

import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ServiceScope;
import org.osgi.service.servlet.context.ServletContextHelper;
import org.osgi.service.servlet.whiteboard.propertytypes.HttpWhiteboardContext;
import org.osgi.service.servlet.whiteboard.propertytypes.HttpWhiteboardTarget;

/** The servlet context of the API, {@code /api/v1}. It serves no static resources. */
@Component(service = ServletContextHelper.class, scope = ServiceScope.BUNDLE)
@HttpWhiteboardContext(name = RestContext.NAME, path = RestContext.PATH)
@HttpWhiteboardTarget(RestContext.TARGET)
public final class RestContext extends ServletContextHelper {
    /** The base path of the API. */
    public static final String PATH = "/api/v1";

    /** The name of this context. */
    public static final String NAME = "org.bowline.rest";

    /** The whiteboard filter that selects this context. */
    public static final String SELECT = "(osgi.http.whiteboard.context.name=" + NAME + ")";

    /**
     * The whiteboard filter that selects the listener for the Local UI and the REST API, as opposed to the registry's
     * listener.
     */
    public static final String TARGET = "(org.apache.felix.http.name=" + HttpsListener.SERVER + ")";

    @Override
    public java.net.@Nullable URL getResource(String name) {
        return null;
    }
}
