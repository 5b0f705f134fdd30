package org.bowline.local.ui;

import static java.time.ZoneOffset.UTC;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.assertj.core.api.ListAssert;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.bowline.testkit.AwaitDefaults;
import org.htmlunit.BrowserVersion;
import org.htmlunit.WebClient;
import org.htmlunit.WebRequest;
import org.htmlunit.WebResponse;
import org.htmlunit.WebResponseData;
import org.htmlunit.html.DomAttr;
import org.htmlunit.html.DomElement;
import org.htmlunit.html.DomNode;
import org.htmlunit.html.HtmlElement;
import org.htmlunit.html.HtmlFileInput;
import org.htmlunit.html.HtmlOption;
import org.htmlunit.html.HtmlPage;
import org.htmlunit.html.HtmlSelect;
import org.htmlunit.javascript.background.BasicJavaScriptJob;
import org.htmlunit.javascript.host.event.MouseEvent;
import org.htmlunit.util.NameValuePair;
import org.htmlunit.util.WebConnectionWrapper;

/** Drives the built Local UI in HtmlUnit, identifying elements by the text that a user sees. */
final class Browser implements AutoCloseable {
    private final WebClient client = new WebClient(BrowserVersion.CHROME);
    private final String url;

    /** If present, replaces the HTML page that the agent serves. */
    private volatile Optional<String> otherPage = Optional.empty();

    /** If present, replaces the time that the agent reports. */
    private volatile Optional<Instant> clock = Optional.empty();

    private volatile boolean unplugged;
    private HtmlPage page;

    Browser(String url) {
        this.url = url;
        client.getOptions().setFetchPolyfillEnabled(true);
        // The policy would block the injected polyfills. The tests with Chromium enforce it.
        client.getOptions().setContentSecurityPolicyEnabled(false);
        client.getOptions().setThrowExceptionOnFailingStatusCode(false);
        client.setCache(new ParsedAssets());
        client.setWebConnection(new PolyfillConnection(client));
    }

    /** Loads a path and waits until the page has rendered. */
    Browser open(String path) throws IOException {
        page = client.getPage(url + path);
        await(() -> assertThat(text()).isNotBlank());
        return this;
    }

    /** Makes all later requests fail with a connection error. */
    void unplug() {
        unplugged = true;
    }

    /** Serves a different HTML page from now on, to simulate an update of the Local UI. */
    void updateTo(String html) {
        otherPage = Optional.of(html);
    }

    /** Freezes the agent's clock at the given time. */
    void setClock(Instant time) {
        clock = Optional.of(time);
    }

    /** Advances the browser's clock without affecting its timers. */
    void skip(Duration time) {
        String ahead = "(function(now){Date.now=function(){return now()+%d;};})(Date.now)";
        interact(() -> page.executeJavaScript(ahead.formatted(time.toMillis())));
    }

    /** Returns the visible text of the page. */
    String text() {
        return read(() -> page.getBody().asNormalizedText());
    }

    void see(String... texts) {
        await(() -> assertThat(text()).contains(texts));
    }

    void seeHeading(String text) {
        await(() -> assertThat(read(() -> page.getByXPath("//h1[.='" + text + "']")))
                .as(text)
                .isNotEmpty());
    }

    void seeNo(String text) {
        await(() -> assertThat(text()).doesNotContain(text));
    }

    /** Waits for the button, link or menu entry with this name. */
    HtmlElement button(String name) {
        await(() -> assertThat(find(name)).as("button %s in %s", name, text()).isPresent());
        return find(name).orElseThrow();
    }

    private static void await(ThrowingRunnable assertion) {
        Awaitility.await().pollInSameThread().untilAsserted(assertion);
    }

    /** Runs any pending scripts, then reads the page while holding its lock. */
    private <T> T read(Supplier<T> reader) {
        client.waitForBackgroundJavaScriptStartingBefore(20);
        synchronized (page) {
            return reader.get();
        }
    }

    /** A user action. */
    private interface Interaction {
        void run() throws IOException;
    }

    /**
     * Runs the action on the JavaScript thread, as a real browser would. The page's lock alone does not prevent races
     * with deferred script tasks.
     */
    private void interact(Interaction interaction) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        BasicJavaScriptJob turn = new BasicJavaScriptJob() {
            @Override
            public void run() {
                try {
                    interaction.run();
                    done.complete(null);
                } catch (IOException | RuntimeException | Error e) {
                    done.completeExceptionally(e);
                }
            }
        };
        page.getEnclosingWindow().getJobManager().addJob(turn, page);
        done.orTimeout(AwaitDefaults.LIMIT.toSeconds(), TimeUnit.SECONDS).join();
    }

    void seeEnabled(String name) {
        await(() -> assertThat(disabled(name))
                .as("%s is disabled: %s", name, why(name))
                .isFalse());
    }

    void press(String name) throws IOException {
        seeEnabled(name);
        click(button(name));
    }

    /** A dialog opens shortly after it has been rendered. Until then, a click on its elements would be ignored. */
    private void click(HtmlElement element) {
        await(() -> assertThat(read(element::isDisplayed))
                .as("%s is displayed", element)
                .isTrue());
        interact(element::click);
    }

    /** Sends the second click of a double-click to whichever button now has this name. */
    void pressAgain(String name) {
        HtmlElement button = button(name);
        interact(() -> button.fireEvent(
                new MouseEvent(button, MouseEvent.TYPE_CLICK, false, false, false, MouseEvent.BUTTON_LEFT, 2)));
    }

    boolean has(String name) {
        return find(name).isPresent();
    }

    boolean disabled(String name) {
        return button(name).getAttribute("aria-disabled").equals("true");
    }

    /** Returns the reason a button is disabled, even if that reason is shown only on hover or focus. */
    String why(String name) {
        HtmlElement button = button(name);
        String id = button.getAttribute("aria-describedby");
        DomElement described = id.isEmpty() ? button : page.getElementById(id);
        return described.getTextContent().replaceAll("\\s+", " ").strip();
    }

    /** Replaces the content of the field with this label. */
    void type(String label, String text) throws IOException {
        await(() -> assertThat(field(label)).as("field %s in %s", label, text()).isPresent());
        String set = "(function(field){"
                + "field.dispatchEvent(new Event('keydown',{bubbles:true}));"
                + "field.value=%s;"
                + "field.dispatchEvent(new Event('input',{bubbles:true}));})"
                + "(document.getElementById('%s'))";
        String id = field(label).orElseThrow();
        interact(() -> page.executeJavaScript(set.formatted(quoted(text), id)));
    }

    /** Selects an option in the list with this label. */
    void pick(String label, String entry) throws IOException {
        await(() -> assertThat(field(label)).as("list %s in %s", label, text()).isPresent());
        HtmlSelect list = (HtmlSelect) page.getElementById(field(label).orElseThrow());
        await(() -> assertThat(read(() -> entries(list))).contains(entry));
        interact(() -> list.setSelectedAttribute(list.getOptionByText(entry), true));
    }

    private static List<String> entries(HtmlSelect list) {
        return list.getOptions().stream().map(HtmlOption::getText).toList();
    }

    /** Returns the ID of the field with this label. */
    private Optional<String> field(String label) {
        String named = "//label[normalize-space(.)='" + label + "']/@for";
        return read(() -> page.getByXPath(named)).stream()
                .map(DomAttr.class::cast)
                .map(DomAttr::getValue)
                .findFirst();
    }

    /** Returns an attribute of the first element that matches the CSS selector. */
    String attribute(String selector, String name) {
        return read(() -> page.querySelector(selector).getAttributes().getNamedItem(name))
                .getNodeValue();
    }

    /** Clicks a radio button or a checkbox by its title. */
    void mark(String title) throws IOException {
        String named = "//label[.//strong='" + title + "']/input";
        await(() -> assertThat(read(() -> page.getByXPath(named))).as(title).isNotEmpty());
        HtmlElement input = read(() -> page.getFirstByXPath(named));
        click(input);
    }

    /** Hides or shows the tab. */
    void hide(boolean hidden) throws IOException {
        String turn = "Object.defineProperty(document,'hidden',{configurable:true,value:%s});"
                + "document.dispatchEvent(new Event('visibilitychange'));";
        interact(() -> page.executeJavaScript(turn.formatted(hidden)));
    }

    /** Waits until the page has this many open event streams. */
    void seeStreams(int count) {
        await(() -> assertThat(read(this::streams)).isEqualTo(count));
    }

    /** Waits until the page has written this key to local storage. */
    void awaitStored(String key) {
        String script = "localStorage.getItem('" + key + "') !== null";
        await(() -> assertThat(read(() -> page.executeJavaScript(script).getJavaScriptResult()))
                .as(key)
                .isEqualTo(true));
    }

    private int streams() {
        Object open = page.executeJavaScript("EventSource.open").getJavaScriptResult();
        return ((Number) open).intValue();
    }

    /** Waits until a button is disabled. Works even while a script is blocked on a response. */
    void seeDisabled(String name) {
        await(() -> assertThat(isDisabledNow(name)).as(name).isTrue());
    }

    private boolean isDisabledNow(String name) {
        synchronized (page) {
            return findNow(name)
                    .filter(button -> button.getAttribute("aria-disabled").equals("true"))
                    .isPresent();
        }
    }

    void choose(Path... files) {
        HtmlFileInput input = page.querySelector("input[type=file]");
        interact(() -> input.setFiles(Stream.of(files).map(Path::toFile).toArray(File[]::new)));
    }

    /** Waits until the rows of a table satisfy the assertions. Cells are separated by {@code |}. */
    void seeRows(String table, Consumer<ListAssert<String>> assertions) {
        await(() -> assertions.accept(assertThat(read(() -> rowsNow(table))).isNotEmpty()));
    }

    private List<String> rowsNow(String table) {
        return page.getElementsByTagName("table").stream()
                .filter(element -> label((HtmlElement) element).equals(table))
                .map(HtmlElement.class::cast)
                .flatMap(element -> element.getElementsByTagName("tr").stream())
                .map(row -> String.join(" | ", cells(row)))
                .toList();
    }

    private static List<String> cells(HtmlElement row) {
        return row.getChildNodes().stream()
                .map(DomNode::asNormalizedText)
                .map(cell -> cell.replaceAll("\\s+", " "))
                .toList();
    }

    private Optional<HtmlElement> find(String name) {
        return read(() -> findNow(name));
    }

    private Optional<HtmlElement> findNow(String name) {
        return page.getByXPath("//button | //a | //*[@role='menuitem' or @role='menuitemradio']").stream()
                .map(HtmlElement.class::cast)
                .filter(element -> label(element).equals(name))
                .reduce((first, last) -> last); // the topmost element is last in the document
    }

    private String label(HtmlElement element) {
        if (element.hasAttribute("aria-label")) {
            return element.getAttribute("aria-label");
        }
        if (element.hasAttribute("aria-labelledby")) {
            DomElement named = page.getElementById(element.getAttribute("aria-labelledby"));
            return named == null ? "" : named.getFirstChild().asNormalizedText();
        }
        return element.asNormalizedText().lines().findFirst().orElse("").strip();
    }

    private static String quoted(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"';
    }

    @Override
    public void close() {
        client.close();
    }

    /** Injects polyfills for the features that HtmlUnit lacks. */
    private final class PolyfillConnection extends WebConnectionWrapper {
        PolyfillConnection(WebClient client) {
            super(client);
        }

        @Override
        public WebResponse getResponse(WebRequest request) throws IOException {
            if (unplugged) {
                throw new ConnectException("unplugged");
            }
            WebResponse response = super.getResponse(request);
            String text;
            if (request.getUrl().getPath().endsWith(".js") && response.getStatusCode() == 200) {
                String name = request.getUrl().getPath().startsWith("/assets/app-") ? "window.bowline=" : "";
                text = name + EsModules.asScript(response.getContentAsString());
            } else if (response.getContentType().equals("text/html") && response.getStatusCode() == 200) {
                text = otherPage
                        .orElse(response.getContentAsString())
                        .replace("type=\"module\"", "defer")
                        .replace("<head>", "<head><script>" + polyfills() + "</script>");
            } else if (clock.isPresent()) { // the page reads the time from every response
                text = response.getContentAsString(StandardCharsets.UTF_8);
            } else {
                return response;
            }
            byte[] body = text.getBytes(StandardCharsets.UTF_8);
            WebResponseData data =
                    new WebResponseData(body, response.getStatusCode(), response.getStatusMessage(), headers(response));
            return new WebResponse(data, request, response.getLoadTime());
        }

        private List<NameValuePair> headers(WebResponse response) {
            List<NameValuePair> headers = new ArrayList<>(response.getResponseHeaders());
            clock.map(time -> DateTimeFormatter.RFC_1123_DATE_TIME.format(time.atZone(UTC)))
                    .ifPresent(date -> {
                        headers.removeIf(one -> one.getName().equalsIgnoreCase("Date"));
                        headers.add(new NameValuePair("Date", date));
                    });
            return headers;
        }

        private String polyfills() throws IOException {
            try (InputStream in = Browser.class.getResourceAsStream("/htmlunit.js")) {
                return new String(in.readAllBytes(), StandardCharsets.UTF_8);
            }
        }
    }
}
