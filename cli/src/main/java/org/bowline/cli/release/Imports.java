package org.bowline.cli.release;

import java.util.ArrayList;
import java.util.List;
import org.bowline.base.release.PackageClause;
import org.jspecify.annotations.Nullable;

/**
 * What a bundle imports tells which of the product's own features it depends on. If they were not named, they could be
 * removed while it needs them.
 */
final class Imports {
    private Imports() {}

    /** The features, the lowest first. */
    static List<String> needs(@Nullable String header) {
        List<String> needs = new ArrayList<>();
        List<String> packages = PackageClause.parse(header).stream()
                .filter(clause -> !clause.optional())
                .map(PackageClause::name)
                .toList();
        if (packages.stream().anyMatch(name -> within(name, "com.fasterxml.jackson"))) {
            needs.add("bowline-json");
        }
        if (packages.stream().anyMatch(name -> within(name, "org.bowline.api"))) {
            needs.add("bowline-api");
        }
        if (packages.stream().anyMatch(name -> within(name, "jakarta.servlet") || within(name, "javax.servlet"))) {
            needs.add("bowline-http");
        }
        return needs;
    }

    private static boolean within(String name, String root) {
        return name.equals(root) || name.startsWith(root + ".");
    }
}
