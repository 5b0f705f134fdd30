package org.bowline.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Map;
import org.bowline.api.settings.Settings;
import org.bowline.applications.api.Deployments;
import org.bowline.site.file.SiteDefinition;
import org.bowline.site.file.SiteTemplate;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.ObjectMapper;

class SiteFileBuilderTest {
    @Test
    void anExportedApplicationIsReadBackWithItsTextsAndWithAVariableForEachSecret() throws IOException {
        SiteFileBuilder builder = new SiteFileBuilder("ferry", 2);
        String values = """
                {"script": "echo ${HOME}", "version": "1.10", "on": "no", "db": {"password": "%s"}}""".formatted(Settings.MASK);

        builder.addApplication(
                new Deployments.Installed("shop", "sales", "shop", "1.0.0", "healthy"),
                new Deployments.Export("apps/shop-1.0.0.tar", true, values, true));

        SiteTemplate template = new SiteTemplate(new ObjectMapper().valueToTree(new Yaml().load(builder.toYaml())));
        SiteDefinition.Application shop =
                template.resolve(Map.of()).applications().get(0);
        assertThat(shop.values()).isEqualTo(new ObjectMapper().readTree(values));
        assertThat(shop.secrets()).isEqualTo(Map.of("/db/password", "shopDbPassword"));
        assertThat(shop.privileged()).isTrue();
        assertThat(shop.namespace()).isEqualTo("sales");
        assertThat(shop.source()).isEqualTo("shop-1.0.0.tar");
    }
}
