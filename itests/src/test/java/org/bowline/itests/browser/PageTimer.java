package org.bowline.itests.browser;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.WaitUntilState;
import java.util.List;

/**
 * Times a tab on the browser's own clock. A page is ready when it has its data, nothing on it is loading, none of its
 * requests is outstanding, and a frame with all of that has been rendered. Not thread-safe.
 */
final class PageTimer implements AutoCloseable {
    private static final String COUNT_REQUESTS = """
            window.outstanding = 0;
            const send = window.fetch;
            window.fetch = (...request) => {
              window.outstanding++;
              return send(...request).finally(() => window.outstanding--);
            };
            """;

    /** Follows the link, if there is one. Otherwise, the time counts from the start of the navigation. */
    private static final String AWAIT_READY = """
            async ([link, data]) => {
              const start = link ? performance.now() : 0;
              if (link) document.querySelector(link).click();
              const nextFrame = () => new Promise(requestAnimationFrame);
              const isReady = () => document.querySelector(`main${data}:not(:has(.loading))`) && !window.outstanding;
              do {
                if (performance.now() - start > 30000) {
                  throw new Error(`${location.href} does not show ${data}: ${document.body.innerText}`);
                }
                await nextFrame();
              } while (!isReady());
              await nextFrame();
              return Math.round(performance.now() - start);
            }""";

    private final Page page;

    /** @param page an empty tab, which this timer closes together with its profile */
    PageTimer(Page page) {
        this.page = page;
        page.addInitScript(COUNT_REQUESTS);
    }

    /**
     * Loads a URL, and returns the milliseconds until it is ready.
     *
     * @param data CSS pseudo-classes that match {@code main} once it has its data
     */
    long load(String url, String data) {
        page.navigate(url, new Page.NavigateOptions().setWaitUntil(WaitUntilState.COMMIT));
        return awaitReady("", data);
    }

    /** Like {@link #load}, but clicks the open page's link to a path. */
    long follow(String path, String data) {
        return awaitReady("a[href='" + path + "']", data);
    }

    private long awaitReady(String link, String data) {
        return ((Number) page.evaluate(AWAIT_READY, List.of(link, data))).longValue();
    }

    @Override
    public void close() {
        page.context().close();
    }
}
