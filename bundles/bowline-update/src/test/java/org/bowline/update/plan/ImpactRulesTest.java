package org.bowline.update.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.Stream;
import org.bowline.api.RefusedException;
import org.bowline.api.update.UpdateImpact;
import org.bowline.base.release.ReleaseManifest;
import org.bowline.base.release.ReleaseManifest.BundleFile;
import org.bowline.base.release.ReleaseManifest.Entry;
import org.bowline.base.release.ReleaseManifest.Feature;
import org.junit.jupiter.api.Test;

class ImpactRulesTest {
    @Test
    void theImpactOfAModuleReflectsWhatDependsOnIt() {
        assertThat(ImpactRules.of(feature("bowline-content", "", "org.bowline.content")))
                .isEqualTo(UpdateImpact.HOT);
        assertThat(ImpactRules.of(feature("bowline-peers", "", "org.bowline.peers")))
                .isEqualTo(UpdateImpact.WARM);
        assertThat(ImpactRules.of(feature("bowline-api", "", "org.bowline.api")))
                .isEqualTo(UpdateImpact.COLD);
    }

    @Test
    void aModuleHasTheSameImpactInADifferentlyNamedFeature() {
        assertThat(ImpactRules.of(feature("acme", "", "org.bowline.peers"))).isEqualTo(UpdateImpact.WARM);
        assertThat(ImpactRules.of(feature("acme", "", "org.apache.felix.scr"))).isEqualTo(UpdateImpact.COLD);
    }

    @Test
    void aLibraryUsedByOneModuleIsReplacedWithThatModule() {
        Feature ssh = new Feature(
                "bowline-transport-ssh",
                "1.0.0",
                "",
                List.of(bundle("org.bowline.transport.ssh"), bundle("org.apache.sshd.osgi"), bundle("bcprov")));

        assertThat(ImpactRules.of(ssh)).isEqualTo(UpdateImpact.WARM);
    }

    @Test
    void aPlatformLibraryIsRefusedWithASuggestedFix() {
        assertThatThrownBy(() -> allow(feature("acme", "", "org.apache.commons.lang3")))
                .hasMessageContaining("acme contains the OSGi bundle org.apache.commons.lang3")
                .hasMessageContaining("embed that library");
        assertThatThrownBy(() -> allow(feature("bowline-http", "", "org.apache.felix.http")))
                .hasMessageContainingAll("bowline-http", "whole agent");
        assertThatThrownBy(() -> allow(feature("acme", "", "org.bowline.group")))
                .hasMessageContainingAll("acme", "whole agent");
    }

    private static void allow(Feature feature) throws RefusedException {
        String features = "repository/org/acme/features/1.0.0/features-1.0.0.xml";
        List<Entry> files = Stream.of(feature.bundles().get(0).path(), features)
                .map(path -> new Entry(path, 1, "a".repeat(64)))
                .toList();
        FeatureSets.requireAllowed(
                new ReleaseManifest(
                        1,
                        "acme",
                        "1.0.0",
                        1,
                        false,
                        true,
                        "",
                        "mvn:org.acme/features/1.0.0/xml",
                        List.of(feature),
                        files),
                List.of());
    }

    @Test
    void aReplacementInheritsTheImpactOfTheReplacedModule() {
        assertThat(ImpactRules.of(feature("acme-tls", "bowline-transport-tls", "org.acme.tls")))
                .isEqualTo(UpdateImpact.WARM);
        assertThat(ImpactRules.of(feature("acme-ui", "bowline-local-ui", "org.acme.ui")))
                .isEqualTo(UpdateImpact.HOT);
    }

    private static Feature feature(String name, String replaces, String bundle) {
        return new Feature(name, "1.0.0", replaces, List.of(bundle(bundle)));
    }

    private static BundleFile bundle(String symbolicName) {
        return new BundleFile(symbolicName, "1.0.0", "repository/org/acme/a/1.0.0/a.jar");
    }
}
