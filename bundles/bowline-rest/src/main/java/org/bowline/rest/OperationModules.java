package org.bowline.rest;

import java.util.List;
import java.util.stream.Stream;
import org.bowline.api.operation.Operations;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.service.component.runtime.ServiceComponentRuntime;
import org.osgi.service.component.runtime.dto.ComponentConfigurationDTO;
import org.osgi.service.component.runtime.dto.ComponentDescriptionDTO;

/** The installed modules that can have operations. Thread-safe and non-blocking. */
record OperationModules(BundleContext context, ServiceComponentRuntime components) {
    /** Returns whether one of them is stopped or still starting, so that its operations cannot be found. */
    boolean anyIsUnavailable() {
        return Stream.of(context.getBundles()).anyMatch(OperationModules::isStoppedUser)
                || components.getComponentDescriptionDTOs().stream().anyMatch(this::isWaitingProvider);
    }

    /** Declarative Services lists only the components of active bundles, so the imports must tell. */
    private static boolean isStoppedUser(Bundle bundle) {
        String imports = String.valueOf(bundle.getHeaders("").get(Constants.IMPORT_PACKAGE));
        return bundle.getState() != Bundle.ACTIVE && imports.contains(Operations.class.getPackageName());
    }

    private boolean isWaitingProvider(ComponentDescriptionDTO description) {
        return List.of(description.serviceInterfaces).contains(Operations.class.getName())
                && components.getComponentConfigurationDTOs(description).stream()
                        .noneMatch(configuration -> configuration.state == ComponentConfigurationDTO.ACTIVE);
    }
}
