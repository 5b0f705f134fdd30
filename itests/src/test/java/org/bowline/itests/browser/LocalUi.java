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

/** One tab with the Local UI of one host, spoken of as a person sees it. */
final class LocalUi {
    private static final int PATIENCE = 90_000; // ms
    private static final int ANSWERED = 6_000; // ms: a page of the audit takes 5 s at most
    private static final Locator.FilterOptions SHOWN = new Locator.FilterOptions().setVisible(true);
    private static final String DISABLED = "aria-disabled";

    private final Page page;
    private final String url;
    private final List<String> errors = new ArrayList<>();

    LocalUi(Page page, String url) {
        this.page = page;
        this.url = url;
        page.setDefaultTimeout(PATIENCE);
        PlaywrightAssertions.setDefaultAssertionTimeout(PATIENCE);
        page.onPageError(errors::add);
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

    void see(String... texts) {
        see(Duration.ofMillis(PATIENCE), texts);
    }

    void see(Duration limit, String... texts) {
        for (String text : texts) {
            assertThat(page.getByText(text).filter(SHOWN).first())
                    .isVisible(new LocatorAssertions.IsVisibleOptions().setTimeout(limit.toMillis()));
        }
    }

    void seeNo(String text) {
        assertThat(page.getByText(text).filter(SHOWN))
                .hasCount(0, new LocatorAssertions.HasCountOptions().setTimeout(PATIENCE));
    }

    /**
     * Waits until the open box says one of both.
     *
     * @return whether it is the first
     */
    boolean seeEither(String text, String other) {
        Locator box = page.getByRole(AriaRole.DIALOG);
        Locator wanted = box.getByText(text);
        assertThat(wanted.or(box.getByText(other)).first()).isVisible();
        return wanted.count() > 0;
    }

    void seeRefreshed(String... texts) {
        seePressing("Refresh", texts);
    }

    /**
     * Presses that button until all of this is there: a page holds what the hosts answered in time, and does not ask
     * again by itself.
     */
    void seePressing(String button, String... texts) {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(PATIENCE);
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
            found.waitFor(new Locator.WaitForOptions().setTimeout(ANSWERED));
            return true;
        } catch (TimeoutError e) {
            return false;
        }
    }

    /** Waits until that button may be pressed. */
    void awaitOpen(String name, Duration limit) {
        assertThat(button(name))
                .not()
                .hasAttribute(
                        DISABLED, "true", new LocatorAssertions.HasAttributeOptions().setTimeout(limit.toMillis()));
    }

    Locator button(String name) {
        return named(AriaRole.BUTTON, name);
    }

    /** As soon as it may be: a plan comes before its Confirm. */
    void press(String name) {
        awaitOpen(name, Duration.ofMillis(PATIENCE));
        button(name).click();
    }

    /** Whatever is shown after a restart of the host: a sign-in, or the page itself. */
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

    /** A page by its name in the Main Menu. */
    void menu(String name) {
        page.getByRole(
                        AriaRole.NAVIGATION,
                        new Page.GetByRoleOptions().setName("Main Menu").setExact(true))
                .getByText(name)
                .click();
    }

    /** An entry of the three-dot menu beside the address of that host. */
    void choose(String host, String entry) {
        press("Actions for " + host);
        entry(entry).click();
    }

    /** An entry of the menu that is open; its reason, where it is disabled, is part of its name. */
    Locator entry(String name) {
        return named(AriaRole.MENUITEM, Pattern.compile("^" + name + "\\b"));
    }

    Locator named(AriaRole role, Pattern name) {
        return page.getByRole(role, new Page.GetByRoleOptions().setName(name)).last();
    }

    Locator named(AriaRole role, String name) {
        return page.getByRole(role, new Page.GetByRoleOptions().setName(name).setExact(true))
                .last(); // what is on top was drawn last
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

    /** The token that is shown, once that has a minute left for what is looked at on the way. */
    String token() {
        assertThat(page.locator(".ring text"))
                .containsText(
                        Pattern.compile("^[12]:"), new LocatorAssertions.ContainsTextOptions().setTimeout(PATIENCE));
        return page.locator("code.token").innerText().strip();
    }

    void upload(Path file) {
        page.bringToFront(); // Chromium cancels the choice of a folder in a tab that is behind another
        String kind = Files.isDirectory(file) ? "[webkitdirectory]" : ":not([webkitdirectory])";
        page.locator("input[type=file]" + kind).setInputFiles(file);
    }

    /** Follows a link to a file, and waits until the browser has all of it. */
    Path download(String link) {
        return page.waitForDownload(() -> named(AriaRole.LINK, link).click()).path();
    }

    /** Opens the section whose summary has that text. */
    void unfold(String text) {
        page.locator("summary").getByText(text).click();
    }

    /** Lets a file fall onto the page, as a mouse that drags it does. */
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

    /** Picks an entry of the list of that label. */
    void pick(String label, String entry) {
        page.getByLabel(label, new Page.GetByLabelOptions().setExact(true))
                .selectOption(new SelectOption().setLabel(entry));
    }

    /** Chooses the radio button or checkbox whose label has that text. */
    void tick(String label) {
        page.getByLabel(label).check();
    }

    Keyboard keys() {
        return new Keyboard(page);
    }

    void key(String key) {
        page.keyboard().press(key);
    }

    /** Meanwhile the page gets its files, but no answer from REST, as while the agent starts. */
    void withoutRest(Runnable meanwhile) {
        page.route("**/api/**", Route::abort);
        meanwhile.run();
        page.unrouteAll();
    }

    /** What the page names as its script. */
    String script() {
        return page.locator("script[src]").getAttribute("src");
    }

    /** The row of that host in the table. */
    Locator row(String host) {
        return page.getByRole(AriaRole.ROW).filter(new Locator.FilterOptions().setHasText(host));
    }

    /** Waits until the row of that host says all of this. */
    void seeRow(String host, String... texts) {
        for (String text : texts) {
            assertThat(row(host)).containsText(text, new LocatorAssertions.ContainsTextOptions().setTimeout(PATIENCE));
        }
    }

    /** Waits until no row shows that host. */
    void seeNoRow(String host) {
        assertThat(row(host)).hasCount(0, new LocatorAssertions.HasCountOptions().setTimeout(PATIENCE));
    }

    /** Takes a picture by day and by night, lets axe look at both, and tries narrow windows. */
    void look(String name) {
        new PageCheck(page).allWidths(name);
        assertThat(errors).as("errors of scripts and of the content policy").isEmpty();
    }

    /** Pictures and axe on a screen as narrow as a telephone's. */
    void lookNarrow(String name) {
        new PageCheck(page).telephone(name);
    }

    /** Looks at the dialog that has just been opened, once it shows these texts, and leaves it by Escape. */
    void lookAndLeave(String name, String... texts) {
        Locator dialog = page.getByRole(AriaRole.DIALOG);
        for (String text : texts) {
            assertThat(dialog).containsText(text);
        }
        look(name);
        key("Escape");
        assertThat(dialog).hasCount(0);
    }
}
