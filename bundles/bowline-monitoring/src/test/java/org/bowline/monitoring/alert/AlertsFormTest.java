package org.bowline.monitoring.alert;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AlertsFormTest {
    @ParameterizedTest
    @CsvSource({
        "webhook, https://chat.example/hooks/{token}, true",
        "command, /usr/local/bin/page, true",
        "webhook, file:///etc/passwd, false",
        "webhook, https://ann:pw@chat.example, false",
        "webhook, https://{token}.example, false",
        "command, /usr/../bin/page, false",
        "command, mail root, false"
    })
    void acceptsOnlyWebhooksWithoutAUserAndAbsolutePaths(String field, String value, boolean valid) {
        assertThat(new AlertsForm()
                        .check()
                        .problem(Map.of(field, List.of(value)))
                        .isEmpty())
                .isEqualTo(valid);
    }
}
