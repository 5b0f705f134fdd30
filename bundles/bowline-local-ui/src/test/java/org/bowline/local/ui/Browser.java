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

/** The built Local UI in a browser of pure Java, spoken of as a person sees it. */
final class Browser implements AutoCloseable {
    private final WebClient client = new WebClient(BrowserVersion.CHROME);
    private final String url;

    /** What the agent's page is from now on; empty for what the bundle holds. */
    private volatile Optional<String> otherPage = Optional.empty();

    /** What the agent's clock shows from now on; empty for the real time. */
    private volatile Optional<Instant> clock = Optional.empty();

    private volatile boolean unplugged;
    private HtmlPage page;

    Browser(String url) {
        this.url = url;
        client.getOptions().setFetchPolyfillEnabled(true);
        client.getOptions().setThrowExceptionOnFailingStatusCode(false);
        client.setCache(new ParsedAssets());
        client.setWebConnection(new Wire(client));
    }

    /** Loads the page at a path and waits until it shows something. */
    Browser open(String path) throws IOException {
        page = client.getPage(url + path);
        await(() -> assertThat(text()).isNotBlank());
        return this;
    }

    /** From now on nothing answers. */
    void unplug() {
        unplugged = true;
    }

    /** Lets the agent answer another page from now on, as after an update of the Local UI. */
    void updateTo(String html) {
        otherPage = Optional.of(html);
    }

    /** Lets the agent's clock stand at another time from now on. */
    void setClock(Instant time) {
        clock = Optional.of(time);
    }

    /** Sets the browser's own clock ahead, as if that time had passed. Timers fire when they would have. */
    void skip(Duration time) {
        String ahead = "(function(now){Date.now=function(){return now()+%d;};})(Date.now)";
        act(() -> page.executeJavaScript(ahead.formatted(time.toMillis())));
    }

    /** What is shown now. */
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

    /** The button, link or menu entry of that name. */
    HtmlElement button(String name) {
        await(() -> assertThat(find(name)).as("button %s in %s", name, text()).isPresent());
        return find(name).orElseThrow();
    }

    private static void await(ThrowingRunnable seen) {
        Awaitility.await().pollInSameThread().untilAsserted(seen);
    }

    /** Lets scripts that are due run, then keeps them off the page while it is read. */
    private <T> T read(Supplier<T> look) {
        client.waitForBackgroundJavaScriptStartingBefore(20);
        synchronized (page) {
            return look.get();
        }
    }

    /** What a person does. */
    private interface Interaction {
        void run() throws IOException;
    }

    /**
     * By the thread of timers and answers, as in any browser: the page's lock does not keep apart what scripts put off
     * for a moment.
     */
    private void act(Interaction interaction) {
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

    void press(String name) throws IOException {
        await(() -> assertThat(disabled(name))
                .as("%s is disabled: %s", name, why(name))
                .isFalse());
        HtmlElement button = button(name);
        act(button::click);
    }

    /** The second click of a double click, on what is there by now. */
    void pressAgain(String name) {
        HtmlElement button = button(name);
        act(() -> button.fireEvent(
                new MouseEvent(button, MouseEvent.TYPE_CLICK, false, false, false, MouseEvent.BUTTON_LEFT, 2)));
    }

    boolean has(String name) {
        return find(name).isPresent();
    }

    boolean disabled(String name) {
        return button(name).getAttribute("aria-disabled").equals("true");
    }

    /** Why that button is disabled, as it says itself, be it on hover and focus only. */
    String why(String name) {
        HtmlElement button = button(name);
        String id = button.getAttribute("aria-describedby");
        DomElement described = id.isEmpty() ? button : page.getElementById(id);
        return described.getTextContent().replaceAll("\\s+", " ").strip();
    }

    /** Types into the field of that label, whatever stood in it. */
    void type(String label, String text) throws IOException {
        await(() -> assertThat(field(label)).as("field %s in %s", label, text()).isPresent());
        String set = "(function(field){"
                + "field.dispatchEvent(new Event('keydown',{bubbles:true}));"
                + "field.value=%s;"
                + "field.dispatchEvent(new Event('input',{bubbles:true}));})"
                + "(document.getElementById('%s'))";
        String id = field(label).orElseThrow();
        act(() -> page.executeJavaScript(set.formatted(quoted(text), id)));
    }

    /** Picks an entry of the list of that label. */
    void pick(String label, String entry) throws IOException {
        await(() -> assertThat(field(label)).as("list %s in %s", label, text()).isPresent());
        HtmlSelect list = (HtmlSelect) page.getElementById(field(label).orElseThrow());
        await(() -> assertThat(read(() -> entries(list))).contains(entry));
        act(() -> list.setSelectedAttribute(list.getOptionByText(entry), true));
    }

    private static List<String> entries(HtmlSelect list) {
        return list.getOptions().stream().map(HtmlOption::getText).toList();
    }

    /** The id of the field of that label. */
    private Optional<String> field(String label) {
        String named = "//label[normalize-space(.)='" + label + "']/@for";
        return read(() -> page.getByXPath(named)).stream()
                .map(DomAttr.class::cast)
                .map(DomAttr::getValue)
                .findFirst();
    }

    /** The first attribute of that name on what the CSS selector finds. */
    String attribute(String selector, String name) {
        return read(() -> page.querySelector(selector).getAttributes().getNamedItem(name))
                .getNodeValue();
    }

    /** Picks one of several that exclude each other, by its title. */
    void mark(String title) throws IOException {
        String named = "//label[.//strong='" + title + "']/input";
        await(() -> assertThat(read(() -> page.getByXPath(named))).as(title).isNotEmpty());
        HtmlElement input = read(() -> page.getFirstByXPath(named));
        act(input::click);
    }

    /** Looks at another tab, or at this one again. */
    void hide(boolean hidden) throws IOException {
        String turn = "Object.defineProperty(document,'hidden',{configurable:true,value:%s});"
                + "document.dispatchEvent(new Event('visibilitychange'));";
        act(() -> page.executeJavaScript(turn.formatted(hidden)));
    }

    /** Waits until the page has that many event streams open. */
    void seeStreams(int count) {
        await(() -> assertThat(read(this::streams)).isEqualTo(count));
    }

    private int streams() {
        Object open = page.executeJavaScript("EventSource.open").getJavaScriptResult();
        return ((Number) open).intValue();
    }

    /** Waits until that button is disabled, though the script waits for an answer meanwhile. */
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
        act(() -> input.setFiles(Stream.of(files).map(Path::toFile).toArray(File[]::new)));
    }

    /** Waits until the rows of the table of that name, cells parted by a bar, are as told. */
    void seeRows(String table, Consumer<ListAssert<String>> told) {
        await(() -> told.accept(assertThat(read(() -> rowsNow(table))).isNotEmpty()));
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
                .reduce((first, last) -> last); // what is on top was drawn last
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

    /** Gives each page what this browser lacks. */
    private final class Wire extends WebConnectionWrapper {
        Wire(WebClient client) {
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
                        .replace("<head>", "<head><script>" + lacking() + "</script>");
            } else {
                return response;
            }
            byte[] body = text.getBytes(StandardCharsets.UTF_8);
            return new WebResponse(
                    new WebResponseData(body, 200, "OK", headers(response)), request, response.getLoadTime());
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

        private String lacking() throws IOException {
            try (InputStream in = Browser.class.getResourceAsStream("/htmlunit.js")) {
                return new String(in.readAllBytes(), StandardCharsets.UTF_8);
            }
        }
    }
}
