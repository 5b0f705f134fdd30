package org.bowline.rest.auth;

import org.bowline.rest.http.JettyTuning;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/**
 * Supplies the {@link HostNames} to the HTTP-to-HTTPS redirect. The listener cannot depend on the names directly,
 * because it starts before they are available.
 */
@Component(service = {})
public final class RedirectNames {
    private final JettyTuning jetty;

    @Activate
    public RedirectNames(@Reference AccessControl access, @Reference JettyTuning jetty) {
        this.jetty = jetty;
        jetty.redirectTo(access.names::includes);
    }

    @Deactivate
    void stop() {
        jetty.redirectTo(name -> false);
    }
}
