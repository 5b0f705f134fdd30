package org.bowline.base.module;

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
public record OperationModules(BundleContext context, ServiceComponentRuntime components) {
    /** Returns whether one of them is stopped or still starting, so that its operations cannot be found. */
    public boolean anyIsUnavailable() {
        return Stream.of(context.getBundles()).anyMatch(OperationModules::isStoppedProvider)
                || components.getComponentDescriptionDTOs().stream().anyMatch(this::isWaitingProvider);
    }

    /** Declarative Services lists only the components of active bundles, so the manifest must tell. */
    private static boolean isStoppedProvider(Bundle bundle) {
        String services = String.valueOf(bundle.getHeaders("").get(Constants.PROVIDE_CAPABILITY));
        return bundle.getState() != Bundle.ACTIVE && services.contains(Operations.class.getName());
    }

    /** A component that is disabled or has no configuration may be meant to stay so. */
    private boolean isWaitingProvider(ComponentDescriptionDTO description) {
        return List.of(description.serviceInterfaces).contains(Operations.class.getName())
                && components.getComponentConfigurationDTOs(description).stream()
                        .anyMatch(configuration -> configuration.state != ComponentConfigurationDTO.ACTIVE
                                && configuration.state != ComponentConfigurationDTO.UNSATISFIED_CONFIGURATION);
    }
}
