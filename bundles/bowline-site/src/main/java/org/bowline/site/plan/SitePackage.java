package org.bowline.site.plan;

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
    /** Like {@link SiteTemplate#resolve}, but refuses an invalid result with {@code site-package-invalid}. */
    public SiteDefinition resolve(Map<String, String> values) throws RefusedException {
        try {
            return template.resolve(values);
        } catch (SiteFileException e) {
            throw invalid(manifest.title(), e);
        }
    }

    static RefusedException invalid(String title, SiteFileException cause) {
        String place = DisplayName.sanitise(Pointers.toPath(cause.pointer()), 200);
        return new RefusedException(SiteRefusals.INVALID, title + ": " + place + ": " + cause.getMessage(), cause);
    }
}
