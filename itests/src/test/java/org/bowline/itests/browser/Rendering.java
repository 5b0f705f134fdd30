package org.bowline.itests.browser;

import com.microsoft.playwright.ElementHandle;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.TimeoutError;
import com.microsoft.playwright.options.ElementState;

/** Explains timeouts. Playwright logs the same for a blocked script as for a browser that renders no frames. */
final class Rendering {
    private static final int PROBE_TIMEOUT = 10_000; // ms

    private Rendering() {}

    /** Runs an action that needs animation frames. If it times out, the failure includes the state of the page. */
    static void diagnoseTimeout(Page page, Runnable action) {
        try {
            action.run();
        } catch (TimeoutError e) {
            throw new AssertionError("The page %s %s. %s".formatted(page.url(), state(page), e.getMessage()), e);
        }
    }

    /**
     * Waits until two consecutive frames have the same page size. {@link Page#evaluate} and
     * {@link Page#waitForFunction} would hang forever if a script blocked the page.
     */
    static void awaitStable(Page page) {
        diagnoseTimeout(page, () -> page.locator("html").elementHandle().waitForElementState(ElementState.STABLE));
    }

    private static String state(Page page) {
        ElementHandle root;
        try {
            root = page.locator("html").elementHandle(new Locator.ElementHandleOptions().setTimeout(PROBE_TIMEOUT));
        } catch (TimeoutError e) {
            return "does not respond: a script or the renderer process is blocked";
        }

        try {
            root.waitForElementState(
                    ElementState.STABLE, new ElementHandle.WaitForElementStateOptions().setTimeout(PROBE_TIMEOUT));
            return "runs scripts and renders frames";
        } catch (TimeoutError e) {
            return "runs scripts, but renders no stable frames";
        }
    }
}
