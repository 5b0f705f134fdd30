package org.bowline.itests.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;

/** A person without a mouse: the focus moves only by keys, and must be seen wherever it is. */
final class Keyboard {
    private static final int MOST_TABS = 80; // more than once round any page
    private static final String FOCUSED = "(element) => element === document.activeElement";

    /** Between the page's last element and its first, the focus is on the browser itself. */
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

    /** Presses Tab until the focus is there. */
    void tabTo(Locator target) {
        page.bringToFront();
        for (int tabs = 0; !Boolean.TRUE.equals(target.evaluate(FOCUSED)); tabs++) {
            assertThat(tabs).as("presses of Tab on the way to %s", target).isLessThan(MOST_TABS);
            page.keyboard().press("Tab");
            seeFocus();
        }
    }

    /** Goes there by Tab, and presses Enter as soon as it is allowed. */
    void press(Locator target) {
        assertThat(target).isEnabled();
        tabTo(target);
        page.keyboard().press("Enter");
    }

    /** Goes to a field by Tab, and types over what it holds. */
    void type(Locator field, String text) {
        tabTo(field);
        page.keyboard().press("ControlOrMeta+A");
        page.keyboard().type(text);
    }

    /** Goes to a field by Tab, and pastes over what it holds. */
    void paste(Locator field) {
        tabTo(field);
        page.keyboard().press("ControlOrMeta+A");
        page.keyboard().press("ControlOrMeta+V");
    }

    /** Waits until the focus is there by itself. */
    void seeFocusOn(Locator target) {
        assertThat(target).isFocused();
        seeFocus();
    }

    private void seeFocus() {
        assertThat((String) page.evaluate(UNSEEN_FOCUS))
                .as("what has the focus and does not show it")
                .isEmpty();
    }
}
