package org.bowline.itests.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.AriaRole;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.bowline.itests.Agent;
import org.bowline.itests.AgentFiles;
import org.bowline.itests.Site;
import org.bowline.itests.TestAgents;
import org.bowline.itests.kubernetes.Inputs;
import org.bowline.itests.kubernetes.KubernetesSite;
import org.bowline.itests.kubernetes.RequestLoad;
import org.junit.jupiter.api.Test;

/**
 * Follows the Overview's checklist from two linked hosts to a running application, and accepts every default. It then
 * opens every page of the running site. It needs root.
 */
class FirstHourLongIT {
    private static final String PASSWORD = "a long enough password";
    private static final Duration SLOW_STEP = Duration.ofMinutes(10);
    private static final int MAX_ACTIONS = 10;

    /**
     * Counts the user's clicks and file selections, and records every alarm outside a dialog. The package's signer
     * really is unknown to a new site, so that label is no false alarm.
     */
    private static final String OBSERVE = """
            body => {
              body.actions = 0;
              body.alarms = new Set();
              body.addEventListener('click', event => { if (event.isTrusted) body.actions++; }, true);
              body.addEventListener('change', event => { if (event.target.type === 'file') body.actions += 2; }, true);
              const alarms = '.next-step:is(.alarm, .caution), '
                  + ':is(.notice, .chip):is(.warn, .bad):not(dialog *, [data-label=Signature] *)';
              const record = () => body.querySelectorAll(alarms)
                  .forEach(alarm => body.alarms.add((alarm.closest('.tile') ?? alarm).textContent));
              new MutationObserver(record).observe(body, { childList: true, subtree: true, attributes: true });
            }""";

    @Test
    void theChecklistLeadsToARunningApplicationWithoutAnAlarm() throws Exception {
        Path bundle = Inputs.bundle(Inputs.VERSION);
        Path application = Inputs.application("guestbook-1.0.0.tar");
        try (KubernetesSite site = TestAgents.kubernetesSite(2, AgentFiles.hash(PASSWORD));
                Chromium chromium = new Chromium()) {
            Agent leader = site.agent("edge-1");
            LocalUi ui = chromium.signedIn(leader, "/", PASSWORD);
            ui.see("1 of 5 steps are done");
            ui.look("first-hour-linked");
            Locator body = ui.find("body");
            body.evaluate(OBSERVE);

            ui.find("input[type=file]").setInputFiles(new Path[] {bundle, application});
            ui.see(SLOW_STEP, "2 of 5 steps are done", "This is guestbook 1.0.0");
            ui.look("first-hour-uploaded");
            createCluster(ui);
            URI link = install(ui, leader);

            assertThat(body.evaluate("body => [...body.alarms].join('\\n')")).isEqualTo("");
            assertThat((Integer) body.evaluate("body => body.actions") + 1)
                    .as("the actions, including a click on the application's link")
                    .isLessThanOrEqualTo(MAX_ACTIONS);
            int port = link.getPort() < 0 ? link.toURL().getDefaultPort() : link.getPort();
            await("the link, after kube-proxy has routed it")
                    .atMost(Duration.ofSeconds(10))
                    .ignoreException(ConnectException.class)
                    .untilAsserted(() ->
                            assertThat(RequestLoad.get(link.getHost(), port)).contains("Leave a message"));
            lookAtEveryPage(ui);
        }
    }

    private static void createCluster(LocalUi ui) {
        ui.press("Create cluster");
        ui.awaitOpen("Create", SLOW_STEP);
        ui.look("first-hour-create");
        ui.press("Create");
        ui.see("nodes are running");
        ui.lookNarrow("first-hour-forming");
        ui.see(SLOW_STEP, "3 of 5 steps are done");
    }

    /** Returns the link that works without the site's DNS. */
    private static URI install(LocalUi ui, Agent leader) throws IOException {
        ui.named(AriaRole.LINK, "Install guestbook 1.0.0").click();
        ui.press("Install");
        ui.press("Confirm");
        ui.see(SLOW_STEP, "3 of 3 ready");
        Site.await(
                "the installation, which also waits for Traefik, has ended",
                SLOW_STEP,
                () -> leader.rest()
                        .get("/applications/guestbook")
                        .path("health")
                        .asString()
                        .equals("healthy"));
        Locator link = ui.find("main a[href^='http://10.']").first();
        return URI.create(link.getAttribute("href"));
    }

    private static void lookAtEveryPage(LocalUi ui) {
        ui.menu("Overview");
        ui.see("4 of 5 steps are done");
        ui.press("Hide the checklist in this browser");
        List<String> pages = ui.find(".main-menu li a").allInnerTexts();
        for (String page : pages) {
            ui.menu(page);
            ui.awaitLoaded();
            String name = "running-" + page.toLowerCase(Locale.ROOT).replace(' ', '-');
            ui.look(name);
            ui.lookNarrow(name);
        }
    }
}
