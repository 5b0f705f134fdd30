package org.bowline.cli.pack;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Set;
import org.bowline.base.json.StrictJson;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OptionalImagesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"init": {"image": {"registry": "quay.io", "repository": "a/b", "tag": "1.1"}}} | quay.io/a/b:1.1
            {"images": {"agent": {"repository": "a/b", "tag": ""}}}                        | docker.io/a/b:2.0
            {"sidecarImage": "a/b:3"}                                                      | docker.io/a/b:3
            {"image": {"repository": "a/packed", "tag": "other"}}                          | docker.io/a/packed:other
            {"image": {"repository": "a/packed"}}                                          | ''
            {"image": "{{ .Values.name }}:1"}                                              | ''
            {"image": {"repository": ""}}                                                  | ''
            {"git": {"repository": "a/b", "tag": "1"}}                                     | ''
            """)
    void findsTheImagesInValues(String values, String expected) throws IOException {
        OptionalImages images = new OptionalImages();

        images.addValues(StrictJson.MAPPER.readTree("{\"appVersion\": \"2.0\"}"), StrictJson.MAPPER.readTree(values));

        assertThat(String.join(
                        " ", images.except(Set.of("docker.io/a/packed:1")).keySet()))
                .isEqualTo(expected);
    }
}
