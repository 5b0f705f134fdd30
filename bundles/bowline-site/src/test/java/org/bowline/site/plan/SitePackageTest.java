package org.bowline.site.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.bowline.api.RefusedException;
import org.bowline.base.application.SiteManifest;
import org.bowline.site.file.SiteRefusals;
import org.bowline.site.file.SiteTemplate;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.ObjectMapper;

class SitePackageTest {
    @Test
    void aValueThatMakesTheFileInvalidIsRefusedWithTheNameOfItsVariable() throws IOException {
        RefusedException refusal = refusal("""
                {"variables": {"leaders": {"type": "number"}, "others": {"type": "number"}},
                 "kubernetes": {"controlPlane": "${leaders}", "workers": "${others}"}}""", Map.of("leaders", "2", "others", "2"));

        assertThat(refusal.refusal()).isEqualTo(SiteRefusals.VARIABLE);
        assertThat(refusal).hasMessageContainingAll("must be odd", "leaders").hasMessageNotContaining("others");
    }

    @Test
    void aVariableIsNotBlamedForAnErrorInTheFile() throws IOException {
        RefusedException refusal = refusal("""
                {"variables": {"mode": {}}, "firewall": "${mode}"}""", Map.of("mode", "strict"));

        assertThat(refusal.refusal()).isEqualTo(SiteRefusals.INVALID);
    }

    private static RefusedException refusal(String file, Map<String, String> values) throws IOException {
        SiteManifest manifest = new SiteManifest("ferry", 1, file, List.of(), List.of());
        SiteTemplate template = new SiteTemplate(new ObjectMapper().readTree(file));
        SitePackage source = new SitePackage(null, manifest.toEnvelope(), manifest, template);
        return catchThrowableOfType(RefusedException.class, () -> source.resolve(values));
    }
}
