package org.bowline.update.inventory;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.update.Inventory;
import org.bowline.api.update.Inventory.BundleRow;
import org.bowline.api.update.Inventory.ComponentRow;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.runtime.ServiceComponentRuntime;
import org.osgi.service.component.runtime.dto.ComponentConfigurationDTO;
import org.osgi.service.component.runtime.dto.ComponentDescriptionDTO;

/** Lists the OSGi bundles and components in this agent. Thread-safe and non-blocking. */
record OwnInventory(BundleContext context, ServiceComponentRuntime components) {
    private static final int MAX_REASON_LENGTH = 500;

    /** Name prefixes of the platform's OSGi bundles. All others belong to Bowline or to a plug-in. */
    private static final List<String> PLATFORM = List.of(
            "org.apache.",
            "org.ops4j.",
            "org.osgi.",
            "org.eclipse.",
            "org.jline",
            "org.fusesource.",
            "org.yaml.",
            "com.fasterxml.",
            "tools.jackson.",
            "com.sun.",
            "com.google.zxing",
            "jakarta.",
            "javax.",
            "bcprov",
            "bcpkix",
            "bcutil");

    Inventory now() {
        Map<Long, List<ComponentRow>> rows = new HashMap<>();
        for (ComponentDescriptionDTO description : components.getComponentDescriptionDTOs()) {
            rows.computeIfAbsent(description.bundle.id, id -> new ArrayList<>()).addAll(rows(description));
        }
        return new Inventory(Stream.of(context.getBundles())
                .sorted(Comparator.comparingLong(Bundle::getBundleId))
                .map(bundle -> row(bundle, rows.getOrDefault(bundle.getBundleId(), List.of())))
                .toList());
    }

    private static BundleRow row(Bundle bundle, List<ComponentRow> components) {
        String name = String.valueOf(bundle.getSymbolicName());
        boolean ours = bundle.getBundleId() != 0 && PLATFORM.stream().noneMatch(name::startsWith);
        return new BundleRow(
                bundle.getBundleId(),
                name,
                bundle.getVersion().toString(),
                state(bundle.getState()),
                ours,
                components.stream()
                        .sorted(Comparator.comparing(ComponentRow::name))
                        .toList());
    }

    private static String state(int state) {
        return switch (state) {
            case Bundle.ACTIVE -> "active";
            case Bundle.STARTING -> "starting";
            case Bundle.STOPPING -> "stopping";
            case Bundle.RESOLVED -> "resolved";
            case Bundle.INSTALLED -> "installed";
            default -> "uninstalled";
        };
    }

    private List<ComponentRow> rows(ComponentDescriptionDTO description) {
        if (!components.isComponentEnabled(description)) {
            return List.of(new ComponentRow(description.name, "disabled", ""));
        }
        return components.getComponentConfigurationDTOs(description).stream()
                .map(each -> row(description.name, each))
                .toList();
    }

    private static ComponentRow row(String name, ComponentConfigurationDTO configuration) {
        return switch (configuration.state) {
            case ComponentConfigurationDTO.ACTIVE -> new ComponentRow(name, "active", "");
            case ComponentConfigurationDTO.SATISFIED -> new ComponentRow(name, "satisfied", "");
            case ComponentConfigurationDTO.FAILED_ACTIVATION ->
                new ComponentRow(name, "failed", truncate(firstLine(configuration.failure)));
            case ComponentConfigurationDTO.UNSATISFIED_CONFIGURATION ->
                new ComponentRow(name, "unsatisfied", "missing configuration");
            default -> new ComponentRow(name, "unsatisfied", truncate(missingReferences(configuration)));
        };
    }

    private static String missingReferences(ComponentConfigurationDTO configuration) {
        return "missing "
                + Arrays.stream(configuration.unsatisfiedReferences)
                        .map(reference -> reference.name)
                        .collect(Collectors.joining(", "));
    }

    private static String firstLine(@org.jspecify.annotations.Nullable String text) {
        return text == null ? "" : text.lines().findFirst().orElse("");
    }

    private static String truncate(String text) {
        return text.length() > MAX_REASON_LENGTH ? text.substring(0, MAX_REASON_LENGTH) : text;
    }
}
