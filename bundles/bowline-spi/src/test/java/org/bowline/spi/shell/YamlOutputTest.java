package org.bowline.spi.shell;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.ObjectMapper;

class YamlOutputTest {
    @Test
    void writesBlocksAndQuotesText() throws Exception {
        String json = """
                {"items": [{"name": "a: \\"b\\"", "list": [1, [2, {"x": null}]], "none": []}],
                 "odd key": true}
                """;

        assertThat(YamlOutput.text(new ObjectMapper().readTree(json))).isEqualTo("""
                        items:
                          - name: "a: \\"b\\""
                            list:
                              - 1
                              - - 2
                                - x: null
                            none: []
                        "odd key": true
                        """);
    }
}
