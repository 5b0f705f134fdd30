package org.bowline.itests.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.deque.html.axecore.playwright.AxeBuilder;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.ScreenshotAnimations;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The checks for every page and dialog: axe reports no violations, and nothing is clipped in a narrow window. */
final class PageCheck {
    private static final int PHONE_WIDTH = 360; // pixels
    private static final List<Integer> NARROW = List.of(1024, 768, PHONE_WIDTH);
    private static final Path SHOTS = Path.of("target", "screenshots");

    /**
     * Lists the elements that clip or scroll their content horizontally. Input fields and preformatted text are allowed
     * to scroll. The content diagram is also exempt, because a table shows the same data.
     */
    private static final String CUT_OFF = """
            () => [...document.querySelectorAll('html, body *:not(pre, input, textarea, select, .matrix)')]
              .filter((box) => {
                const { overflowX, textOverflow, clipPath } = getComputedStyle(box);
                const clips = box === document.documentElement || overflowX !== 'visible';
                const shown = clipPath === 'none'; // clipped elements are only for screen readers
                return clips && shown && textOverflow !== 'ellipsis' && box.scrollWidth > box.clientWidth + 1;
              })
              .map((box) => `${box.localName}.${box.className} lacks ${box.scrollWidth - box.clientWidth} px: `
                + box.textContent.slice(0, 40))
              .join('\\n')
            """;

    /** Lists axe violations, for all rules or only the colour rules. */
    private static final String VIOLATIONS = """
            async (all) => {
              const only = all ? {} : { runOnly: ['color-contrast', 'link-in-text-block'] };
              const { violations } = await axe.run({ ...only, resultTypes: ['violations'] });
              return violations
                .flatMap((rule) => rule.nodes.map((node) => `${rule.id}: ${node.html} ${node.failureSummary}`))
                .join('\\n');
            }
            """;

    private final Page page;

    PageCheck(Page page) {
        this.page = page;
    }

    /** Checks the current window size, and then narrower ones. Resizing closes any open menu. */
    void allWidths(String name) {
        bothThemes(name, new Page.ScreenshotOptions());
        int original = page.viewportSize().width;
        List<String> clipped = new ArrayList<>();
        for (int width : NARROW) {
            resize(width);
            ((String) page.evaluate(CUT_OFF)).lines().forEach(line -> clipped.add("at " + width + " px, " + line));
        }
        resize(original);
        assertThat(clipped).as("clipped elements on %s", name).isEmpty();
    }

    /** Takes full-page screenshots and runs axe at phone width. */
    void telephone(String name) {
        int original = page.viewportSize().width;
        resize(PHONE_WIDTH);
        bothThemes(name + "-narrow", new Page.ScreenshotOptions().setFullPage(true));
        resize(original);
    }

    /** Waits until the page is rendered, so that the next resize or click does not overlap this resize. */
    private void resize(int width) {
        page.setViewportSize(width, page.viewportSize().height);
        Rendering.awaitStable(page);
    }

    /**
     * Loads axe only once per document. {@link AxeBuilder#analyze} would load it twice and open a new tab on every
     * call.
     */
    private void bothThemes(String name, Page.ScreenshotOptions how) {
        if (!(Boolean) page.evaluate("'axe' in window")) {
            page.evaluate(AxeBuilder.getAxeScript());
        }
        for (ColorScheme scheme : List.of(ColorScheme.DARK, ColorScheme.LIGHT)) {
            page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(scheme));
            String file = name + "-" + scheme.name().toLowerCase(Locale.ROOT);
            how.setAnimations(ScreenshotAnimations.DISABLED).setPath(SHOTS.resolve(file + ".png"));
            Rendering.diagnoseTimeout(page, () -> page.screenshot(how));
            boolean allRules = scheme == ColorScheme.LIGHT; // the themes differ only in their colours
            assertThat((String) page.evaluate(VIOLATIONS, allRules))
                    .as("axe violations on %s", file)
                    .isEmpty();
        }
    }
}
