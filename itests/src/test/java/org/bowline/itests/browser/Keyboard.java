package org.bowline.itests.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;

/** Simulates a keyboard-only user. The focus moves only by key presses, and must always be visible. */
final class Keyboard {
    private static final int MAX_TABS = 80; // enough to cycle through any page
    private static final String FOCUSED = "(element) => element === document.activeElement";

    /** Tabbing from the page's last element to its first takes the focus through the browser's own UI. */
    private static final String UNSEEN_FOCUS = """
            () => {
              const element = document.activeElement;
              const { outlineStyle, boxShadow } = getComputedStyle(element);
              const seen = element.matches(':focus-visible') && (outlineStyle !== 'none' || boxShadow !== 'none');
              return seen || element === document.body ? '' : element.outerHTML.slice(0, 200);
            }
            """;

    private final Page page;

    Keyboard(Page page) {
        this.page = page;
    }

    /** Presses Tab until the target has the focus. */
    void tabTo(Locator target) {
        page.bringToFront();
        for (int tabs = 0; !Boolean.TRUE.equals(target.evaluate(FOCUSED)); tabs++) {
            assertThat(tabs).as("Tab presses to reach %s", target).isLessThan(MAX_TABS);
            page.keyboard().press("Tab");
            seeFocus();
        }
    }

    /** Tabs to the target, and presses Enter once it is enabled. */
    void press(Locator target) {
        assertThat(target).isEnabled();
        tabTo(target);
        page.keyboard().press("Enter");
    }

    /** Tabs to a field and replaces its value by typing. */
    void type(Locator field, String text) {
        tabTo(field);
        page.keyboard().press("ControlOrMeta+A");
        page.keyboard().type(text);
    }

    /** Tabs to a field and replaces its value by pasting. */
    void paste(Locator field) {
        tabTo(field);
        page.keyboard().press("ControlOrMeta+A");
        page.keyboard().press("ControlOrMeta+V");
    }

    /** Waits until the page moves the focus to the target. */
    void seeFocusOn(Locator target) {
        assertThat(target).isFocused();
        seeFocus();
    }

    private void seeFocus() {
        assertThat((String) page.evaluate(UNSEEN_FOCUS))
                .as("focused element without a focus indicator")
                .isEmpty();
    }
}
