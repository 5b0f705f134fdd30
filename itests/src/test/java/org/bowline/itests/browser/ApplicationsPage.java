package org.bowline.itests.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.microsoft.playwright.options.AriaRole;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.assertj.core.api.Assertions;

/**
 * A page object for the Applications page. Values are identified by their dotted path, such as {@code web.replicas}.
 * The methods that start an operation return once the agent has accepted it, with the application's details open.
 */
final class ApplicationsPage {
    /** Longer than the default timeout of an operation plus its rollback. */
    private static final Duration OPERATION = Duration.ofMinutes(7);

    private static final String RECORD_ALARMS = """
            main => {
              main.alarms = new Set();
              const record = () => main.querySelectorAll('.app-notices .notice:is(.warn, .bad)')
                  .forEach(notice => main.alarms.add(notice.textContent));
              new MutationObserver(record).observe(main, { childList: true, subtree: true });
            }""";

    private final LocalUi ui;

    ApplicationsPage(LocalUi ui) {
        this.ui = ui;
    }

    /** Uploads a package, or all of its parts, and waits until it is stored. */
    void upload(Path... files) {
        ui.menu("Overview"); // leaving a page clears its finished uploads
        ui.menu("Applications");
        ui.awaitOpen("Upload", OPERATION);
        ui.find("input[type=file]").setInputFiles(files);
        assertThat(ui.find(".uploads li").last()).containsText("This is ", withinOperation());
    }

    /** Installs a package under its chart's name, and waits until it is healthy without any alarm on the way. */
    void install(String chart, String version, Map<String, String> values, String... plan) {
        ui.menu("Applications");
        ui.press("Install " + chart + " " + version);
        fill(values);
        ui.look("application-form");
        ui.press("Install");
        ui.find("main").evaluate(RECORD_ALARMS);
        confirm("Confirm", plan);
        assertThat(ui.find(".app-tabs ~ .card .card-head .chip").first()).containsText("Healthy", withinOperation());
        Assertions.assertThat(
                        ui.find("main").evaluate("main => [...main.alarms].filter(text => !/API/.test(text)).join()"))
                .as("the alarms during the installation, except for a slow API server on a busy test machine")
                .isEqualTo("");
    }

    /** Opens the dialog for a package by its URL, as the upload dialog does, and checks its title. */
    void seeDialogFor(String chart, String version, String title) {
        ui.go("/applications?install=" + chart + ":" + version);
        assertThat(dialog().locator("h2")).hasText(title);
        closeDialog();
    }

    /**
     * Upgrades to any uploaded version, after checking that the plan contains the texts.
     *
     * @param timeout how long the pods have to become ready before the upgrade is rolled back
     */
    void upgrade(String id, String version, Map<String, String> values, Duration timeout, String... plan) {
        open(id);
        ui.press("Upgrade");
        Locator versions = ui.field("Version");
        Pattern label = Pattern.compile("^" + version.replaceAll("[.+]", "\\\\$0") + " ");
        Locator option = versions.locator("option").filter(new Locator.FilterOptions().setHasText(label));
        versions.selectOption(option.first().getAttribute("value"));
        ui.seeNo("Reading the chart");
        ui.unfold("Advanced");
        ui.type("Timeout in seconds", String.valueOf(timeout.toSeconds()));
        fill(values);
        ui.press("Upgrade");
        confirm("Confirm", plan);
    }

    /** Uninstalls an application, erases the volumes with the given claims, and waits until it is not installed. */
    void uninstall(String id, String... erasedClaims) {
        open(id);
        ui.press("Uninstall");
        for (String claim : erasedClaims) {
            ui.type("Type “" + claim + "” to erase it", claim);
        }
        confirm(erasedClaims.length == 0 ? "Uninstall" : "Uninstall and erase data");
        ui.see(OPERATION, "not installed");
    }

    /** Waits until the application's row in the list contains the texts, such as "Healthy" and "3 of 3 ready". */
    void awaitStatus(String id, String... texts) {
        ui.menu("Applications");
        for (String text : texts) {
            assertThat(row(id)).containsText(text, withinOperation());
        }
    }

    /** Waits until no operation is running, and the application is healthy at the given version. */
    void awaitHealthy(String id, String version) {
        awaitStatus(id);
        assertThat(row(id).locator("[data-label=Version]"))
                .hasText(version, new LocatorAssertions.HasTextOptions().setTimeout(OPERATION.toMillis()));
        assertThat(row(id).locator(".chip.good")).containsText("Healthy", withinOperation());
        assertThat(row(id).locator(".chip.busy"))
                .hasCount(0, new LocatorAssertions.HasCountOptions().setTimeout(OPERATION.toMillis()));
    }

    /** Waits until the application has a web link, and returns the URLs. */
    List<String> links(String id) {
        awaitStatus(id, "http");
        return row(id).locator("[data-label=Links] a[target]").allInnerTexts();
    }

    /** Waits until the last operation has failed, and returns the explanation. */
    String awaitFailure(String id) {
        open(id);
        ui.see(OPERATION, "The last operation failed");
        return ui.find(".notice:has-text('The last operation failed') p").innerText();
    }

    /** Waits until the log that was saved from the failed operation contains the text. */
    void seeFailureLog(String id, String text) {
        open(id);
        ui.press("Show the saved log");
        assertThat(dialog().getByRole(AriaRole.LOG)).containsText(text);
        closeDialog();
    }

    /** Searches the logs of all pods, waits until they contain the text, and returns the downloaded lines. */
    Path searchLogs(String id, String text) {
        open(id);
        ui.named(AriaRole.LINK, "Logs").click();
        ui.type("Search the logs", text);
        assertThat(ui.named(AriaRole.LINK, "Download")).hasAttribute("href", Pattern.compile("search=[^&]"));
        assertThat(ui.named(AriaRole.LOG, "Logs")).containsText(text);
        return ui.download("Download");
    }

    /** Opens the details of an application. */
    void open(String id) {
        ui.menu("Applications");
        ui.named(AriaRole.LINK, id).click();
        ui.see("All applications");
    }

    private void fill(Map<String, String> values) {
        ui.seeNo("Reading the chart");
        values.forEach((path, text) -> {
            Locator search = ui.field("Search the values");
            Locator input = ui.find("[data-value='" + path + "'] :is(input, textarea, select)")
                    .first();
            input.or(search).first().waitFor();
            if (search.isVisible()) {
                search.fill(path); // a long form shows only what is required, changed or found
            }
            if ("SELECT".equals(input.evaluate("(input) => input.tagName"))) {
                input.selectOption(text);
            } else if ("checkbox".equals(input.getAttribute("type"))) {
                input.setChecked(Boolean.parseBoolean(text));
            } else {
                input.fill(text);
            }
        });
    }

    private void confirm(String verb, String... plan) {
        assertThat(dialog().locator(".facts, .notice.bad").first()).isVisible();
        assertThat(dialog().locator(".notice.bad")).hasText(new String[0]);
        for (String text : plan) {
            assertThat(dialog()).containsText(text);
        }
        ui.look("application-" + verb.replace(' ', '-'));
        ui.press(verb);
        assertThat(dialog()).hasCount(0);
    }

    private void closeDialog() {
        ui.press("Close");
        assertThat(dialog()).hasCount(0);
    }

    private Locator dialog() {
        return ui.find("dialog");
    }

    private Locator row(String id) {
        return ui.find("table[aria-label=Applications] tr:has(th a:text-is('" + id + "'))");
    }

    private static LocatorAssertions.ContainsTextOptions withinOperation() {
        return new LocatorAssertions.ContainsTextOptions().setTimeout(OPERATION.toMillis());
    }
}
