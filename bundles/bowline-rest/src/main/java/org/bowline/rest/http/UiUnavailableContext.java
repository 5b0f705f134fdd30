package org.bowline.rest.http;

import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ServiceScope;
import org.osgi.service.servlet.context.ServletContextHelper;
import org.osgi.service.servlet.whiteboard.propertytypes.HttpWhiteboardContext;
import org.osgi.service.servlet.whiteboard.propertytypes.HttpWhiteboardTarget;

/** The fallback servlet context for the root path. It has a lower service ranking than any Local UI context. */
@Component(
        service = ServletContextHelper.class,
        scope = ServiceScope.BUNDLE,
        property = "service.ranking:Integer=-2000")
@HttpWhiteboardContext(name = UiUnavailableContext.NAME, path = "/")
@HttpWhiteboardTarget(RestContext.TARGET)
public final class UiUnavailableContext extends ServletContextHelper {
    static final String NAME = "org.bowline.rest.ui-away";
    static final String SELECT = "(osgi.http.whiteboard.context.name=" + NAME + ")";

    @Override
    public java.net.@Nullable URL getResource(String name) {
        return null;
    }
}
