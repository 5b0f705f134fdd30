package org.bowline.itests.browser;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.options.ReducedMotion;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.bowline.itests.Agent;

/**
 * The installed headless shell of Chromium. Unlike the full browser, it has no window with a toolbar that a page's
 * frames must be synchronized with. Not thread-safe.
 */
final class Chromium implements AutoCloseable {
    static final String EXECUTABLE = System.getProperty("browser.executable", "/usr/bin/chromium-headless-shell");
    private static final int WIDTH = 1440;
    private static final int HEIGHT = 900;

    private final Playwright playwright =
            Playwright.create(new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")));
    private final Browser browser = playwright
            .chromium()
            .launch(new BrowserType.LaunchOptions()
                    .setExecutablePath(Path.of(EXECUTABLE))
                    .setArgs(List.of("--no-sandbox", "--disable-gpu")));
    private final BrowserContext context = browser.newContext(options());

    private static Browser.NewContextOptions options() {
        return new Browser.NewContextOptions()
                .setIgnoreHTTPSErrors(true)
                .setPermissions(List.of("clipboard-read", "clipboard-write"))
                .setReducedMotion(ReducedMotion.REDUCE)
                .setViewportSize(WIDTH, HEIGHT);
    }

    /** Opens a tab in a new profile, which has only the cookies of the others. The caller closes its context. */
    Page tabWithEmptyCache() {
        BrowserContext profile = browser.newContext(options());
        profile.addCookies(context.cookies());
        return profile.newPage();
    }

    /** Opens a tab. All tabs share their cookies. */
    LocalUi open(String url) {
        return new LocalUi(context.newPage(), url);
    }

    /** Opens a tab and signs in as the agent's provisioned admin. */
    LocalUi signedIn(Agent agent, String path, String password) {
        LocalUi ui = open(agent.url()).go(path);
        ui.signInAgain(password);
        return ui;
    }

    @Override
    public void close() {
        playwright.close();
    }
}
