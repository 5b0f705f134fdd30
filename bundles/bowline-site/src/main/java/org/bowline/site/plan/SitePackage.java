package org.bowline.site.plan;

import java.util.List;
import java.util.Map;
import org.bowline.api.DisplayName;
import org.bowline.api.RefusedException;
import org.bowline.api.content.CatalogItem;
import org.bowline.base.application.SiteManifest;
import org.bowline.base.release.Envelope;
import org.bowline.site.file.Pointers;
import org.bowline.site.file.SiteDefinition;
import org.bowline.site.file.SiteFileException;
import org.bowline.site.file.SiteRefusals;
import org.bowline.site.file.SiteTemplate;

/**
 * The header of an uploaded site package. Do not trust it until its signature has been checked.
 *
 * @param item the content item, which has only the header
 */
public record SitePackage(CatalogItem item, Envelope envelope, SiteManifest manifest, SiteTemplate template) {
    /**
     * Like {@link SiteTemplate#resolve}.
     *
     * @throws RefusedException {@code site-variable-invalid} if one of the values makes the result invalid, or
     *     {@code site-package-invalid} if the file itself is wrong
     */
    public SiteDefinition resolve(Map<String, String> values) throws RefusedException {
        try {
            return template.resolve(values);
        } catch (SiteFileException e) {
            List<String> suspects = template.variablesAt(e.pointer());
            if (suspects.isEmpty() || !isValidWithSamples()) {
                throw invalid(manifest.title(), e);
            }
            String advice = ". Change the value of " + String.join(" or ", suspects);
            throw new RefusedException(SiteRefusals.VARIABLE, describe(manifest.title(), e) + advice, e);
        }
    }

    private boolean isValidWithSamples() {
        try {
            template.resolve(Map.of());
            return true;
        } catch (SiteFileException _) {
            return false;
        }
    }

    static RefusedException invalid(String title, SiteFileException cause) {
        return new RefusedException(SiteRefusals.INVALID, describe(title, cause), cause);
    }

    private static String describe(String title, SiteFileException cause) {
        String place = DisplayName.sanitise(Pointers.toPath(cause.pointer()), 200);
        return title + ": " + place + ": " + cause.getMessage();
    }
}
