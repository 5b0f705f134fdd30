package org.bowline.applications.values;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.FutureTask;
import org.bowline.api.MemoryBudget;
import org.bowline.api.RefusedException;
import org.bowline.api.settings.Settings;
import org.bowline.applications.model.ApplicationRefusals;
import org.bowline.applications.model.Difference;
import org.bowline.base.json.Json;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

class ValuesTest {
    @AutoClose
    private static final MemoryBudget BUDGET = MemoryBudget.open("The input");

    private static Values values(String yaml, String... declared) throws IOException {
        return new Values(Values.parse(yaml, BUDGET), Set.of(declared));
    }

    @Test
    void secretsAreRecognisedBySchemaNameAndText() throws IOException {
        Values values = values("""
                licence: a
                auth: {rootPassword: b, existingSecret: name, usePassword: true, username: c}
                env: [{name: API_TOKEN, value: d}, {name: COLOUR, value: red}]
                url: postgres://user:e@db/shop
                tolerations: [{key: spot}]
                primary: {nodeAffinityPreset: {key: zone}}
                imagePullSecrets: [{name: hub}]
                """, "/licence");

        assertThat(values.secrets()).containsOnlyKeys("/licence", "/auth/rootPassword", "/env/0/value", "/url");
        assertThat(values.masked().at("/env/0/value").asString()).isEqualTo(Settings.MASK);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            jdbc:postgresql://db/shop?user=app&password=hunter2 | true
            jdbc:sqlserver://db:1433;Pwd='hunter2'              | true
            redis://cache:6379,password=hunter2                 | true
            smtp://ops@example.com:hunter2@mail                 | true
            http://kim:hunter2/x@proxy                          | true
            postgres://kim:1234;x@db                            | true
            oci://registry:5000/shop@sha256:00                  | false
            jdbc:postgresql://db/shop?password=$(PASSWORD)      | false
            jdbc:postgresql://db/shop?password=${PASSWORD}      | false
            jdbc:postgresql://db/shop?password=&user=app        | false
            """)
    void aPasswordMakesAUrlSecret(String url, boolean secret) {
        Values values = new Values(Json.MAPPER.createObjectNode().put("url", url), Set.of());

        assertThat(values.secrets().containsKey("/url")).isEqualTo(secret);
    }

    private static String nested(int levels) {
        return "{a: ".repeat(levels) + "1" + "}".repeat(levels);
    }

    @Test
    void valuesThatAreNestedTooDeeplyAreRefused() {
        assertThatThrownBy(() -> values(nested(65))).isInstanceOf(RefusedException.class);
        assertThatThrownBy(() -> Values.put(Json.MAPPER.createObjectNode(), "/a".repeat(3000), StringNode.valueOf("1")))
                .isInstanceOf(RefusedException.class);
        assertThatThrownBy(() -> Values.NONE.generating(List.of("/password".repeat(7000))))
                .isInstanceOf(RefusedException.class);
    }

    @Test
    void theDeepestValuesFitOnTheStackOfTheCommandLine() throws Exception {
        FutureTask<String> task = new FutureTask<>(() ->
                values(nested(64)).with(Values.parse(nested(64), BUDGET), false).maskedYaml());

        new Thread(null, task, "small-stack", 256 << 10).start();

        assertThat(task.get()).hasLineCount(64);
    }

    @Test
    void aPasswordWithoutADefaultIsKnownToBeSecret() throws IOException {
        SchemaSecrets schema = SchemaSecrets.of("""
                {"properties": {"password": {"type": "string"}, "secrets": {"type": "array"}, "user": {"type": "string"}}}
                """, BUDGET);

        assertThat(values("{password: null, user: null, automountServiceAccountToken: null}")
                        .secretPointers())
                .containsExactly("/password");
        assertThat(schema.all()).containsExactly("/password");
    }

    @Test
    void aListNamedItemsHidesOnlyTheKeysThatItSelects() throws IOException {
        Values values = values("""
                users: {items: [{name: a, password: b}]}
                secret: {items: [{key: c, path: d}]}
                """);

        assertThat(values.secrets()).containsOnlyKeys("/users/items/0/password");
    }

    @Test
    void mergingKeepsWhatIsNotMentioned() throws IOException {
        Values next = values("{a: {b: 1, c: 2}, password: old}")
                .with(Values.parse("{a: {c: null, d: 3}, e: null}", BUDGET), false);

        assertThat(next.unmasked()).isEqualTo(Values.parse("{a: {b: 1, d: 3}, password: old, e: null}", BUDGET));
    }

    @Test
    void replacingKeepsMaskedAndUnmentionedSecrets() throws IOException {
        Values current = values("{a: 1, db: {password: one}, token: two}");

        Values next = current.with(Values.parse("token: '********'", BUDGET), true);

        assertThat(next.unmasked()).isEqualTo(Values.parse("{db: {password: one}, token: two}", BUDGET));
        assertThat(current.with(Values.parse(current.maskedYaml(), BUDGET), true)
                        .unmasked())
                .isEqualTo(current.unmasked());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            env: [{name: A_TOKEN, value: a}, {name: B_TOKEN, value: b}] | env: [{name: B_TOKEN, value: M}]      | b
            env: [{name: A_TOKEN, value: a}, {name: B_TOKEN, value: b}] | env: [{name: B_TOKEN, value: M, x: 1}] | b
            users: [{id: 1, password: a}, {id: 2, password: b}]         | users: [{id: 2, password: M}]         | b
            users: [{id: 1, password: a}]       | users: [{id: 0, password: c}, {id: 1, password: M}]           | c a
            tokens: [a, b]                      | tokens: [M, M]                                                | a b
            """)
    void aMaskedListItemKeepsItsOwnSecret(String current, String input, String secrets) throws IOException {
        for (boolean replace : List.of(true, false)) {
            Values next = values(current).with(withMasks(input), replace);

            assertThat(next.secrets().values()).containsExactly(secrets.split(" "));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            tokens: [a, b]                                      | tokens: [M]
            tokens: [a, b]                                      | tokens: [M, c]
            env: [{name: A_TOKEN, value: a}]                    | env: [{name: B_TOKEN, value: M}]
            users: [{id: 1, password: a}, {id: 2, password: b}] | users: [{id: 3, password: M}]
            """)
    void aMaskedListItemThatCannotBeIdentifiedIsRefused(String current, String input) {
        assertThatThrownBy(() -> values(current).with(withMasks(input), true))
                .isInstanceOfSatisfying(
                        RefusedException.class,
                        e -> assertThat(e.refusal()).isEqualTo(ApplicationRefusals.VALUES_INVALID));
    }

    private static ObjectNode withMasks(String yaml) throws IOException {
        return Values.parse(yaml.replace("M", "'" + Settings.MASK + "'"), BUDGET);
    }

    @Test
    void theMaskIsNeverStoredAsAValue() {
        assertThatThrownBy(() -> Values.NONE.with(Values.parse("password: '********'", BUDGET), false))
                .isInstanceOfSatisfying(
                        RefusedException.class,
                        e -> assertThat(e.refusal()).isEqualTo(ApplicationRefusals.VALUES_INVALID));
    }

    @Test
    void changesDoNotRevealAValueThatEitherVersionDeclaresSecret() throws IOException {
        assertThat(values("{code: one, size: 1}", "/code").changesTo(values("{code: two, size: 2}")))
                .containsExactly(
                        new Difference("code", Settings.MASK, Settings.MASK), new Difference("size", "1", "2"));
    }

    @Test
    void onlySecretsCanBeGenerated() throws IOException {
        Values generated = Values.NONE.generating(List.of("/a/password", "/b/password"));

        assertThat(generated.secrets().values())
                .hasSize(2)
                .doesNotHaveDuplicates()
                .allMatch(one -> one.matches("\\w{32}"));
        assertThatThrownBy(() -> Values.NONE.generating(List.of("/title"))).isInstanceOf(RefusedException.class);
    }

    @Test
    void aRecursiveSchemaIsFollowedToALimit() throws IOException {
        SchemaSecrets secrets = SchemaSecrets.of("""
                {"properties": {"db": {"$ref": "#/$defs/db"}},
                 "$defs": {"db": {"properties": {"pin": {"x-generate": true}, "a": {"$ref": "#/$defs/db"}, "b": {"$ref": "#/$defs/db"}}}}}
                """, BUDGET);

        assertThat(secrets.generated()).contains("/db/pin", "/db/a/b/pin");
    }

    @Test
    void secretsAreRedactedInEveryCommonForm() {
        Redactor redactor = new Redactor(List.of("line \"one\"\nline two"));

        assertThat(redactor.apply("a line two b \"line \\\"one\\\"\\nline two\" bGluZSAib25lIgpsaW5lIHR3bw=="))
                .isEqualTo("a ******** b \"********\" ********");
        assertThat(new Redactor(List.of("p@ss w*~")).apply("pg://u:p%40ss+w%2A~@h"))
                .isEqualTo("pg://u:********@h");
    }
}
