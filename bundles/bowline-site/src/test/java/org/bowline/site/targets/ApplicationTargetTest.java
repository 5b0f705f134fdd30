package org.bowline.site.targets;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.RefusedException;
import org.bowline.applications.api.Deployments;
import org.bowline.base.application.SiteManifest;
import org.bowline.site.file.SiteDefinition;
import org.bowline.site.file.SiteRefusals;
import org.bowline.testkit.FakeClusters;
import org.bowline.testkit.TestServices;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.JsonNodeFactory;

class ApplicationTargetTest {
    private static final String URL = "jdbc:oracle:thin:scott/hunter2@db";

    @Test
    void aSecretThatTheApplicationWouldShowIsRefusedWithTheNameOfItsVariable() {
        var unmasked = new Deployments.State("shop 1.0.0", Map.of("/url", URL));
        Deployments deployments = TestServices.proxy(
                Deployments.class,
                (_, _, _) -> new Deployments.Comparison(Optional.empty(), unmasked, true, false, ""));
        var application = new SiteDefinition.Application(
                "shop",
                "shop",
                "",
                JsonNodeFactory.instance.objectNode().put("url", URL),
                Map.of("/url", "database"),
                List.of(),
                false,
                Optional.empty());
        var target =
                new ApplicationTarget(deployments, application, new SiteManifest.Part("a.tar", FakeClusters.PROVIDER));

        RefusedException refusal = catchThrowableOfType(RefusedException.class, target::compare);

        assertThat(refusal.refusal()).isEqualTo(SiteRefusals.VARIABLE);
        assertThat(refusal.getMessage()).contains("database", "shop").doesNotContain("hunter2");
    }
}
