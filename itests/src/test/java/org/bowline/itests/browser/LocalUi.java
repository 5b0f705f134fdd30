package org.bowline.itests.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.TimeoutError;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.SelectOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** A page object for a browser tab that shows one host's Local UI. */
final class LocalUi {
    private static final int TIMEOUT = 90_000; // ms
    private static final int RESPONSE_TIMEOUT = 6_000; // ms; loading a page of the audit log takes at most 5 s
    private static final Locator.FilterOptions SHOWN = new Locator.FilterOptions().setVisible(true);
    private static final String DISABLED = "aria-disabled";

    private final Page page;
    private final String url;
    private final List<String> errors = new ArrayList<>();

    LocalUi(Page page, String url) {
        this.page = page;
        this.url = url;
        page.setDefaultTimeout(TIMEOUT);
        PlaywrightAssertions.setDefaultAssertionTimeout(TIMEOUT);
        page.onPageError(errors::add);
        // Many tests cut connections on purpose, so this only explains a failure.
        page.onRequestFailed(request -> System.out.println(request.failure() + " " + request.url()));
        page.onConsoleMessage(message -> {
            if (message.text().contains("Content Security Policy")) {
                errors.add(message.text());
            }
        });
    }

    LocalUi go(String path) {
        page.navigate(url + path);
        return this;
    }

    void close() {
        page.close();
    }

    void see(String... texts) {
        see(Duration.ofMillis(TIMEOUT), texts);
    }

    void see(Duration limit, String... texts) {
        for (String text : texts) {
            assertThat(page.getByText(text).filter(SHOWN).first())
                    .isVisible(new LocatorAssertions.IsVisibleOptions().setTimeout(limit.toMillis()));
        }
    }

    void seeNo(String text) {
        assertThat(page.getByText(text).filter(SHOWN))
                .hasCount(0, new LocatorAssertions.HasCountOptions().setTimeout(TIMEOUT));
    }

    /**
     * Waits until the open dialog shows one of the two texts.
     *
     * @return whether the dialog shows the first text
     */
    boolean seeEither(String text, String other) {
        Locator box = page.getByRole(AriaRole.DIALOG);
        Locator expected = box.getByText(text);
        assertThat(expected.or(box.getByText(other)).first()).isVisible();
        return expected.count() > 0;
    }

    /** Waits until the page shows no loading indicator. */
    void awaitLoaded() {
        assertThat(page.locator("main .loading")).hasCount(0);
    }

    void seeRefreshed(String... texts) {
        seePressing("Refresh", texts);
    }

    /**
     * Presses the button until all the texts appear. The page shows only the hosts that responded in time, and does not
     * refresh automatically.
     */
    void seePressing(String button, String... texts) {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(TIMEOUT);
        for (String text : texts) {
            Locator found = page.getByText(text).filter(SHOWN).first();
            while (!appears(found) && System.nanoTime() - end < 0) {
                press(button);
            }
        }
        see(texts);
    }

    private static boolean appears(Locator found) {
        try {
            found.waitFor(new Locator.WaitForOptions().setTimeout(RESPONSE_TIMEOUT));
            return true;
        } catch (TimeoutError e) {
            return false;
        }
    }

    /** Waits until the button is enabled. */
    void awaitOpen(String name, Duration limit) {
        assertThat(button(name))
                .not()
                .hasAttribute(
                        DISABLED, "true", new LocatorAssertions.HasAttributeOptions().setTimeout(limit.toMillis()));
    }

    /** Finds elements by CSS selector. */
    Locator find(String selector) {
        return page.locator(selector);
    }

    Locator button(String name) {
        return named(AriaRole.BUTTON, name);
    }

    /** Waits until the button is enabled, which happens only after the plan has loaded. */
    void press(String name) {
        awaitOpen(name, Duration.ofMillis(TIMEOUT));
        click(button(name));
    }

    private void click(Locator target) {
        Rendering.diagnoseTimeout(page, target::click);
    }

    /** Waits for the page to come back after a host restart, and signs in again if necessary. */
    void signInAgain(String password) {
        page.getByRole(AriaRole.HEADING)
                .filter(new Locator.FilterOptions().setHasNotText("Waiting for this host"))
                .first()
                .waitFor();
        if (page.getByLabel("Password").isVisible()) {
            type("Name", "admin");
            type("Password", password);
            press("Sign in");
        }
    }

    /** Opens a page from the Main Menu. */
    void menu(String name) {
        click(page.getByRole(
                        AriaRole.NAVIGATION,
                        new Page.GetByRoleOptions().setName("Main Menu").setExact(true))
                .getByRole(AriaRole.LINK, new Locator.GetByRoleOptions().setName(name)));
    }

    /** Selects an entry from the three-dot menu next to the host's address. */
    void choose(String host, String entry) {
        press("Actions for " + host);
        click(entry(entry));
    }

    /** Finds an entry in the open menu. The name of a disabled entry includes the reason. */
    Locator entry(String name) {
        return named(AriaRole.MENUITEM, Pattern.compile("^" + name + "\\b"));
    }

    Locator named(AriaRole role, Pattern name) {
        return page.getByRole(role, new Page.GetByRoleOptions().setName(name)).last();
    }

    Locator named(AriaRole role, String name) {
        return page.getByRole(role, new Page.GetByRoleOptions().setName(name).setExact(true))
                .last(); // the topmost element is rendered last
    }

    void type(String label, String text) {
        field(label).fill(text);
    }

    Locator field(String label) {
        return page.getByRole(
                        AriaRole.TEXTBOX,
                        new Page.GetByRoleOptions().setName(label).setExact(true))
                .or(page.getByLabel(label, new Page.GetByLabelOptions().setExact(true)))
                .last(); // a dialog may have the same name
    }

    /** Waits until the displayed token is valid for at least another minute, and returns it. */
    String token() {
        assertThat(page.locator(".ring text"))
                .containsText(
                        Pattern.compile("^[12]:"), new LocatorAssertions.ContainsTextOptions().setTimeout(TIMEOUT));
        return page.locator("code.token").innerText().strip();
    }

    void upload(Path file) {
        page.bringToFront(); // Chromium cancels the folder picker in a background tab
        String kind = Files.isDirectory(file) ? "[webkitdirectory]" : ":not([webkitdirectory])";
        page.locator("input[type=file]" + kind).setInputFiles(file);
    }

    /** Clicks a download link, and waits until the download is complete. */
    Path download(String link) {
        return page.waitForDownload(() -> click(named(AriaRole.LINK, link))).path();
    }

    /** Expands the section with the given summary. */
    void unfold(String text) {
        click(page.locator("summary").getByText(text));
    }

    /** Drags and drops a file onto the page. */
    void drop(Path file) throws IOException {
        page.evaluate(
                """
                ([name, base64]) => {
                  const bytes = Uint8Array.from(atob(base64), (letter) => letter.charCodeAt(0));
                  const dataTransfer = new DataTransfer();
                  dataTransfer.items.add(new File([bytes], name));
                  for (const type of ['dragover', 'drop']) {
                    document.body.dispatchEvent(
                      new DragEvent(type, { dataTransfer, bubbles: true, cancelable: true }));
                  }
                }
                """,
                List.of(file.getFileName().toString(), Base64.getEncoder().encodeToString(Files.readAllBytes(file))));
    }

    /** Selects an option from the list with the given label. */
    void pick(String label, String entry) {
        page.getByLabel(label, new Page.GetByLabelOptions().setExact(true))
                .selectOption(new SelectOption().setLabel(entry));
    }

    /** Selects the radio button or checkbox with the given label. */
    void tick(String label) {
        page.getByLabel(label).check();
    }

    Keyboard keys() {
        return new Keyboard(page);
    }

    void key(String key) {
        page.keyboard().press(key);
    }

    /**
     * Runs the action while REST is unresponsive but the page can still load its files, as happens during agent
     * startup.
     */
    void withoutRest(Runnable action) {
        page.route("**/api/**", Route::abort);
        action.run();
        page.unrouteAll();
    }

    /**
     * Presses a dialog's button, and closes the dialog with Escape while the request is delayed. Returns its status.
     */
    int pressAndEscape(String button, String path) {
        String pattern = "**/api/v1" + path;
        List<Route> delayed = new ArrayList<>();
        page.route(pattern, delayed::add);
        press(button);
        page.waitForCondition(() -> !delayed.isEmpty());
        key("Escape");
        assertThat(page.getByRole(AriaRole.DIALOG)).hasCount(0);
        int status =
                page.waitForResponse(pattern, () -> delayed.get(0).resume()).status();
        page.unrouteAll();
        return status;
    }

    /** The URL of the page's script. */
    String script() {
        return page.locator("script[src]").getAttribute("src");
    }

    /** The host's row in the table. */
    Locator row(String host) {
        return page.getByRole(AriaRole.ROW).filter(new Locator.FilterOptions().setHasText(host));
    }

    /** Waits until the host's row contains all the texts. */
    void seeRow(String host, String... texts) {
        for (String text : texts) {
            assertThat(row(host)).containsText(text, new LocatorAssertions.ContainsTextOptions().setTimeout(TIMEOUT));
        }
    }

    /** Waits until the host is no longer in the table. */
    void seeNoRow(String host) {
        assertThat(row(host)).hasCount(0, new LocatorAssertions.HasCountOptions().setTimeout(TIMEOUT));
    }

    /** Takes screenshots and runs axe in the light and dark themes, then checks narrow windows. */
    void look(String name) {
        new PageCheck(page).allWidths(name);
        assertThat(errors).as("script and content security policy errors").isEmpty();
    }

    /** Takes screenshots and runs axe at phone width. */
    void lookNarrow(String name) {
        new PageCheck(page).telephone(name);
    }

    /** Waits until the open dialog shows the texts, then checks the dialog and closes it with Escape. */
    void checkAndDismiss(String name, String... texts) {
        Locator dialog = page.getByRole(AriaRole.DIALOG);
        for (String text : texts) {
            assertThat(dialog).containsText(text);
        }
        look(name);
        key("Escape");
        assertThat(dialog).hasCount(0);
    }
}
