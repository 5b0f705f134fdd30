package org.bowline.local.ui;

import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests polling against a resource that responds only when the test releases it. */
class PollingTest extends PageTest {
    /** Replaces fetch for one path, because a pending request would block HtmlUnit's only script thread. */
    private static final String SLOW_PAGE = """
            import { h, useGet } from 'bowline';
            var pending = [];
            var sent = 0;
            var realFetch = window.fetch;
            window.fetch = function (url, options) {
              if (url !== '/api/v1/slow') return realFetch(url, options);
              var request = { number: ++sent, signal: options.signal };
              pending.push(request);
              return new Promise(function (resolve) { request.resolve = resolve; });
            };
            function respond() {
              var request = pending.pop();
              request.resolve(new Response(JSON.stringify('response ' + request.number)));
            }
            // Reports the counts only when they have not changed for five polling intervals.
            var report = document.body.appendChild(document.createElement('p'));
            var previous = '';
            setInterval(function () {
              var open = pending.filter(function (one) { return !(one.signal && one.signal.aborted); });
              var counts = 'Sent ' + sent + ', in flight ' + open.length + '.';
              report.textContent = counts === previous ? counts : 'Changing: ' + sent;
              previous = counts;
            }, 500);
            function Reader(props) {
              var result = useGet('/slow', 100);
              return h('div', null,
                h('p', null, props.name + ' has ' + result[0]),
                h('button', { onClick: result[2] }, 'Reload ' + props.name));
            }
            function Slow() {
              return h('div', null,
                h(Reader, { name: 'A' }),
                h(Reader, { name: 'B' }),
                h('button', { onClick: respond }, 'Respond'));
            }
            export default { pages: [{ path: '/slow', title: 'Slow', component: Slow }] };
            """;

    @BeforeEach
    void openThePage() throws Exception {
        agent.install("acme.slow", Map.of("index.js", SLOW_PAGE));
        browser.open("/slow").see("Sent 1, in flight 1.");
    }

    @Test
    void componentsShareOneRequestAndPollOnlyAfterItsResponse() throws Exception {
        browser.press("Respond");

        browser.see("A has response 1", "B has response 1", "Sent 2, in flight 1.");
    }

    @Test
    void aReloadReplacesTheRequestInFlight() throws Exception {
        browser.press("Reload A");
        browser.see("Sent 2, in flight 1.");

        browser.press("Respond");
        browser.see("A has response 2", "B has response 2");
    }

    @Test
    void leavingThePageAbortsItsRequestAndStopsPolling() throws Exception {
        browser.press("Diagnostics");

        browser.see("Sent 1, in flight 0.");
    }
}
