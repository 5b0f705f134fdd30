package org.bowline.base.net;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class UrlPasswordsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            postgres://kim:hunter2@db/shop                      | hunter2
            redis://:hunter2@cache                              | hunter2
            smtp://ops@example.com:hunter2@mail:587             | hunter2
            http://kim:a/b?c#d@proxy                            | a/b?c#d
            http://a:80 http://kim:hunter2@b                    | hunter2
            jdbc:postgresql://db/shop?password=hunter2&ssl=true | hunter2
            jdbc:sqlserver://db:1433;Pwd='hunter2'              | hunter2
            jdbc:postgresql://db/shop?password=$$(hunter2       | $$(hunter2
            """)
    void aPasswordThatIsFoundIsAlsoMasked(String text, String password) {
        assertThat(UrlPasswords.find(text)).containsExactly(password);
        assertThat(UrlPasswords.mayBeIn(text)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"jdbc:sqlserver://db:1433;user=app@corp", "https://a.example:8443?to=ops@b.example"})
    void aPortThatCouldStartAPasswordIsOnlyMasked(String text) {
        assertThat(UrlPasswords.find(text)).isEmpty();
        assertThat(UrlPasswords.mayBeIn(text)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "http://api:8080",
                "ssh://git@example.com/shop",
                "https://[fd00::1]:8443/hook/a@b",
                "oci://registry:5000/shop@sha256:00",
                "oci://registry:${port}/shop@sha256:00",
                "redis://default:@cache",
                "jdbc:postgresql://db/shop?password=$(PASSWORD)",
                "jdbc:postgresql://db/shop?password=$${env:db.password}"
            })
    void otherUrlsHaveNoPassword(String text) {
        assertThat(UrlPasswords.mayBeIn(text)).isFalse();
    }

    @Test
    void aPasswordIsFoundAfterAMegabyteOfOtherUrls() {
        String text = "a://b:c,".repeat(1 << 17) + " smtp://kim:hunter2@mail";

        assertThat(UrlPasswords.find(text)).containsExactly("hunter2");
    }
}
