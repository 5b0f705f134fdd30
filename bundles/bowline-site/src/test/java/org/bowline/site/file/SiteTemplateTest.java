package org.bowline.site.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.Map;
import org.bowline.api.settings.Settings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class SiteTemplateTest {
    private static SiteTemplate template(String json) throws IOException {
        return new SiteTemplate(new ObjectMapper().readTree(json.replace('\'', '"')));
    }

    @Test
    void aWholeReferenceHasTheVariablesTypeAndAValueIsNotExpandedAgain() throws IOException {
        SiteTemplate template = template("""
                {'variables': {'count': {'type': 'number'}, 'ship': {}},
                 'applications': [{'name': 'shop', 'values':
                    {'replicas': '${count}', 'title': '${ship} has ${count}', 'shell': '$${HOME}'}}]}""");

        JsonNode values = template.resolve(Map.of("count", "2", "ship", "${count}\\"))
                .applications()
                .get(0)
                .values();

        assertThat(values.path("replicas").isIntegralNumber()).isTrue();
        assertThat(values.path("title").asString()).isEqualTo("${count}\\ has 2");
        assertThat(values.path("shell").asString()).isEqualTo("${HOME}");
    }

    @Test
    void aSecretThatWasNotEnteredIsMaskedSoThatTheSiteKeepsItsValue() throws IOException {
        SiteTemplate template = template("""
                {'variables': {'key': {'type': 'secret'}},
                 'applications': [{'name': 'shop', 'values': {'db': {'password': '${key}'}}}]}""");

        SiteDefinition.Application shop =
                template.resolve(Map.of()).applications().get(0);

        assertThat(shop.values().at("/db/password").asString()).isEqualTo(Settings.MASK);
        assertThat(shop.secrets()).isEqualTo(Map.of("/db/password", "key"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            /kubernetes/name          | {'kubernetes': {'name': '${typo}'}}
            /variables/idle           | {'variables': {'idle': {}}}
            /variables/s/default      | {'variables': {'s': {'type': 'secret', 'default': 'x'}}}
            /variables/a/default      | {'variables': {'a': {'type': 'address', 'default': 'x'}}}
            /kubernetes/name          | {'variables': {'s': {'type': 'secret'}}, 'kubernetes': {'name': '${s}'}}
            /settings/a/b             | {'variables': {'s': {'type': 'secret'}}, 'settings': {'a': {'b': 'x${s}'}}}
            /settings/a/b             | {'variables': {'p': {'default': ''}}, 'settings': {'a': {'b': 'smtp://kim:${p}@mail'}}}
            /kubernetes/controlPlane  | {'kubernetes': {'controlPlane': 2}}
            /kubernetes               | {'kubernetes': {'controlPlane': ['a'], 'workers': ['a']}}
            /kubernetes/workers       | {'kubernetes': {'controlPlane': 1, 'workers': 18446744073709551616}}
            /applications/1           | {'applications': [{'name': 'a'}, {'name': 'a', 'namespace': 'a'}]}
            /firewall                 | {'firewall': true}
            """)
    void anErrorNamesItsPlace(String pointer, String file) {
        assertThatExceptionOfType(SiteFileException.class)
                .isThrownBy(() -> template(file).resolve(Map.of()))
                .extracting(SiteFileException::pointer)
                .isEqualTo(pointer);
    }

    @Test
    void aVariableCannotCompleteAUrlWithAPassword() {
        SiteTemplate template = new SiteTemplate(new ObjectMapper().readTree("""
                {"variables": {"db": {}}, "applications": [{"name": "shop", "values": {"url": "postgres://${db}/shop"}}]}"""));

        assertThat(template.resolve(Map.of("db", "kim@db:5432")).applications()).hasSize(1);
        assertThatThrownBy(() -> template.resolve(Map.of("db", "kim:hunter2@db")))
                .isInstanceOf(SiteFileException.class)
                .hasMessageNotContaining("hunter2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "smtp://ops@example.com:${v}@mail:587",
                "jdbc:postgresql://db/shop?user=app&password=${v}",
                "jdbc:sqlserver://db;Password=${v};encrypt=true",
                "jdbc:sqlserver://db:1433;pwd='${v}'",
                "redis://cache:6379,password=${v}"
            })
    void aVariableCannotBeThePasswordInAUrl(String url) {
        SiteTemplate template = withUrl(url);

        assertThatThrownBy(() -> template.resolve(Map.of("v", "hunter2")))
                .isInstanceOf(SiteFileException.class)
                .hasMessageNotContaining("hunter2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"smtp://${v}:demo@mail", "smtp://demo:demo@${v}", "smtp://${v}:$${PASSWORD}@mail"})
    void aPasswordThatTheFileContainsIsLeftToPack(String url) {
        assertThat(withUrl(url).resolve(Map.of("v", "kim")).applications()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "jdbc:sqlserver://db:1433;databaseName=${v};user=app@corp",
                "{'url':'http://api:${v}','from':'ops@example.com'}",
                "jdbc:postgresql://db/shop?password=$(PASSWORD)&connectTimeout=${v}"
            })
    void aVariableNearAUrlIsNotItsPassword(String text) {
        assertThat(withUrl(text).resolve(Map.of("v", "8080")).applications()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"jdbc:postgresql://db/shop?password=$(PASSWORD)", "Server=db;Password=${PASSWORD}"})
    void aReferenceToAnEnvironmentVariableIsNotAPassword(String value) {
        SiteTemplate template = withUrl("${v}");

        assertThat(template.variables().getFirst().problem(value)).isEmpty();
        assertThat(template.resolve(Map.of("v", value)).applications()).hasSize(1);
    }

    private static SiteTemplate withUrl(String url) {
        return new SiteTemplate(new ObjectMapper().readTree("""
                {"variables": {"v": {}}, "applications": [{"name": "shop", "values": {"url": "%s"}}]}""".formatted(url)));
    }
}
