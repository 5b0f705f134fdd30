package org.bowline.local.ui;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Tests extensions on an open page. The extensions are plain JavaScript with no build step, as in a plug-in. */
class ExtensionsTest extends PageTest {
    private static final String HELLO = """
            import { h, Card, PageHead, useTopic } from 'bowline';

            function Hello() {
              const greeting = useTopic('greeting');
              return h(PageHead, { title: 'Hello', lead: greeting && greeting.text });
            }

            export default {
              pages: [{ path: '/hello', title: 'Hello', role: 'operator', component: Hello }],
              cards: [{
                page: '/diagnostics',
                order: 15,
                component: () => h(Card, { title: 'First edition' }),
                help: { doc: 'hello', commands: { 'hello:say': 'greets' } },
              }],
              buttons: [{ page: '/hosts', role: 'admin', component: () => h('button', null, 'Wave') }],
              auditTitles: { 'hello.say': 'Greeting sent' },
            };
            """;

    private void installHello(String script) {
        agent.install("acme.hello", Map.of("index.js", script, "docs/hello.md", "# Greetings\n\nHow to greet."));
    }

    private void greet(String text) {
        agent.state.put("greeting", JsonNodeFactory.instance.objectNode().put("text", text));
    }

    @Test
    void anOpenPageFollowsTheInstallationUpdateAndRemovalOfAModule() throws Exception {
        browser.open("/diagnostics").see("Transport");

        installHello(HELLO);
        browser.see("Hello", "First edition");
        assertThat(browser.text()).containsSubsequence("Health and reachability", "First edition", "Transport");

        installHello(HELLO.replace("First", "Second"));
        browser.see("Second edition");
        assertThat(browser.text()).doesNotContain("First edition", "The UI of");

        browser.press("Help");
        browser.see("diag:ping HOST", "hello:say");
        browser.press("Greetings");
        browser.see("How to greet.");

        agent.uninstall("acme.hello");
        browser.see("Page not found");
        browser.press("Diagnostics");
        browser.press("Help");
        browser.see("diag:ping HOST");
        assertThat(browser.text()).doesNotContain("Hello", "edition", "hello:say", "Greetings");
    }

    @Test
    void aPageOfAModuleFollowsItsOwnTopic() throws Exception {
        greet("Good morning");
        installHello(HELLO);

        browser.open("/hello").see("Good morning");
        greet("Good evening");

        browser.see("Good evening");
        browser.seeStreams(1);
    }

    @Test
    void usersSeeOnlyWhatTheirRoleAllows() throws Exception {
        installHello(HELLO);
        browser.open("/hosts").see("Wave");

        signInAs("viewer");
        browser.open("/hello").see("requires the operator role");
        browser.press("Linked Edge Hosts");

        browser.see("Lead a group");
        assertThat(browser.text()).doesNotContain("Wave", "Hello");
    }

    @Test
    void aModuleProvidesTitlesForItsAuditedActions() throws Exception {
        agent.state.set("activity");
        ObjectNode audit = agent.state.get("audit").deepCopy().asObject();
        audit.findParents("action").forEach(event -> ((ObjectNode) event).put("action", "hello.say"));
        agent.state.put("audit", audit);
        browser.open("/activity").see("hello.say");

        installHello(HELLO);

        browser.see("Greeting sent");
    }

    @Test
    void brokenModulesAreReportedAndTheRestOfThePageWorks() throws Exception {
        Map<String, String> broken = Map.of(
                "acme.syntax", "export default {;",
                "acme.throws", "throw new Error('at the start');",
                "acme.empty", "",
                "acme.clash", "export default { pages: [{ path: '/hosts', title: 'Mine', component: () => 'mine' }] };",
                "acme.card", "export default { cards: [{ page: '/diagnostics', component: () => null.field }] };");
        broken.forEach((name, script) -> agent.install(name, Map.of("index.js", script)));
        installHello(HELLO);

        browser.open("/diagnostics");

        broken.keySet().forEach(name -> browser.see("The UI of " + name + " failed"));
        browser.see("at the start", "/hosts already exists", "First edition", "Transport");
        assertThat(browser.has("Mine")).isFalse();

        broken.keySet().forEach(agent::uninstall);
        browser.seeNo("The UI of");
    }

    @Test
    void theAgeOfAStatusKeepsCountingWithoutANewResponse() throws Exception {
        installHello("""
                import { h, StatusAge } from 'bowline';
                var props = { status: { ageSeconds: 1000 }, stale: false };
                export default { pages: [{ path: '/hello', title: 'Hello', component: () => h(StatusAge, props) }] };
                """);

        browser.open("/hello").see("Status age");

        await().untilAsserted(() -> assertThat(browser.text()).containsPattern("1[0-9]{2}[1-9] s"));
    }

    @Test
    void aLongTableListsUrgentItemsFirstAndSearchesTheHiddenOnes() throws Exception {
        installHello("""
                import { h, LongTable } from 'bowline';
                var props = {
                  label: 'Racks',
                  columns: ['Rack'],
                  items: Array.from({ length: 40 }, (_, index) => 'Rack ' + (101 + index)),
                  textOf: (name) => name,
                  isUrgent: (name) => name === 'Rack 140',
                  row: (name) => h('tr', { key: name }, h('td', null, name)),
                };
                export default { pages: [{ path: '/hello', title: 'Hello', component: () => h(LongTable, props) }] };
                """);

        browser.open("/hello").see("Showing 15 of 40");
        browser.seeRows("Racks", rows -> rows.hasSize(16).startsWith("Rack", "Rack 140", "Rack 101"));

        browser.type("Search the racks", "133 RACK");
        browser.seeRows("Racks", rows -> rows.containsExactly("Rack", "Rack 133"));
        browser.type("Search the racks", "shelf");
        browser.see("Nothing matches.");

        browser.type("Search the racks", "");
        browser.press("Show all 40");
        browser.seeRows("Racks", rows -> rows.hasSize(41));
    }

    @Test
    void theMenuIsGroupedAndAPageWithoutAGroupIsListedLast() throws Exception {
        installHello(HELLO);
        agent.install("acme.racks", Map.of("index.js", """
                export default { pages: [{ path: '/racks', title: 'Racks', group: 'Site', component: () => null }] };
                """));

        browser.open("/hosts").see("Hello", "Racks");

        assertThat(browser.text())
                .containsSubsequence(
                        "Main Menu", "Overview", "Site", "Cluster", "Racks", "Backups", "Diagnostics", "More", "Hello");
    }

    @Test
    void aDriverReplacesThePublishedFactsInTheTableOfNodes() throws Exception {
        agent.state.set("cluster");
        browser.open("/cluster").see("https://192.0.2.10:2379");
        String script = "export default { nodeDetails: [{ driver: '%s', component: (node) => '%s ' + node.host }] };";

        agent.install("acme.other", Map.of("index.js", script.formatted("other", "Foreign")));
        installHello(script.formatted("programs", "Details of"));

        browser.see("Details of "
                + agent.state.get("cluster").at("/cluster/nodes/0/host").asString());
        assertThat(browser.text()).doesNotContain("https://192.0.2.10:2379", "Foreign");
    }
}
