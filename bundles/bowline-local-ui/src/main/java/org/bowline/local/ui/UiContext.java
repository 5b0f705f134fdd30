package org.bowline.local.ui;

import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ServiceScope;
import org.osgi.service.servlet.context.ServletContextHelper;
import org.osgi.service.servlet.whiteboard.propertytypes.HttpWhiteboardContext;
import org.osgi.service.servlet.whiteboard.propertytypes.HttpWhiteboardTarget;

/**
 * The servlet context of the Local UI. It ranks below all other contexts, so it receives every path that no other
 * module handles. It exposes none of the module's resources.
 */
@Component(
        service = ServletContextHelper.class,
        scope = ServiceScope.BUNDLE,
        property = "service.ranking:Integer=-1000")
@HttpWhiteboardContext(name = UiContext.NAME, path = "/")
@HttpWhiteboardTarget(UiContext.TARGET)
public final class UiContext extends ServletContextHelper {
    static final String NAME = "org.bowline.local.ui";
    static final String SELECT = "(osgi.http.whiteboard.context.name=" + NAME + ")";

    /** Selects the HTTPS listener that serves users and scripts, rather than the registry's listener. */
    static final String TARGET = "(org.apache.felix.http.name=bowline)";

    @Override
    public java.net.@Nullable URL getResource(String name) {
        return null;
    }
}
