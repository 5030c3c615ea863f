package dev.holdfast.web.page;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** One tab of a real Chromium, driven by the DevTools protocol. For one thread. */
final class Browser implements AutoCloseable {
    private static final JsonMapper JSON = new JsonMapper();

    /** Ends a test that hangs. A page of 5,000 nodes takes long while other modules are tested. */
    private static final Duration LIMIT = Duration.ofMinutes(2);

    private final Process process;
    private final HttpClient client = HttpClient.newHttpClient();
    private final WebSocket socket;
    private final BlockingQueue<JsonNode> answers = new LinkedBlockingQueue<>();
    private int calls;

    /** Starts it with an empty tab. */
    Browser(String program, Path profile) throws IOException, InterruptedException {
        process =
                new ProcessBuilder(
                                program,
                                "--headless=new",
                                "--no-sandbox",
                                "--disable-gpu",
                                "--disable-dev-shm-usage",
                                "--disable-background-networking",
                                "--disable-component-update",
                                "--hide-scrollbars",
                                // So that Back loads the page, as it does once the cache has
                                // dropped it.
                                "--disable-features=BackForwardCache",
                                "--remote-debugging-port=0",
                                "--user-data-dir=" + profile,
                                "about:blank")
                        .redirectErrorStream(true)
                        .start();
        URI started = listening(process);
        URI tabs = URI.create("http://" + started.getAuthority() + "/json/list");
        JsonNode tab =
                JSON.readTree(
                                client.send(
                                                HttpRequest.newBuilder(tabs).build(),
                                                HttpResponse.BodyHandlers.ofString())
                                        .body())
                        .valueStream()
                        .filter(each -> each.path("type").asString().equals("page"))
                        .findFirst()
                        .orElseThrow();
        socket =
                client.newWebSocketBuilder()
                        .buildAsync(
                                URI.create(tab.path("webSocketDebuggerUrl").asString()),
                                new Messages())
                        .join();
        call("Page.enable", Map.of());
        call("Runtime.enable", Map.of());
        call("Log.enable", Map.of());
    }

    /** The program of {@code scripts/chromium}; empty where there is none. */
    static Optional<String> program() {
        return Stream.of(
                        Optional.ofNullable(System.getenv("CHROMIUM")).orElse("chromium"),
                        "chromium",
                        "chromium-browser",
                        "google-chrome")
                .flatMap(name ->
                        Stream.of(System.getenv("PATH").split(":", -1))
                                .map(folder -> Path.of(folder).resolve(name)))
                .filter(Files::isExecutable)
                .map(Path::toString)
                .findFirst();
    }

    private static URI listening(Process process) throws IOException {
        BufferedReader lines = process.inputReader();
        List<String> said = new ArrayList<>();
        String start = "DevTools listening on ";
        for (@Nullable String line = lines.readLine(); line != null; line = lines.readLine()) {
            if (line.startsWith(start)) {
                // What it says later is nobody's business, but must be read.
                Thread.ofVirtual().start(() -> lines.lines().forEach(_ -> {}));
                return URI.create(line.substring(start.length()));
            }
            said.add(line);
        }
        throw new IOException("Chromium did not start: " + String.join("\n", said));
    }

    /** Collects whole messages. */
    private final class Messages implements WebSocket.Listener {
        private final StringBuilder text = new StringBuilder();

        @Override
        public CompletionStage<?> onText(WebSocket from, CharSequence part, boolean last) {
            text.append(part);
            if (last) {
                answers.add(JSON.readTree(text.toString()));
                text.setLength(0);
            }
            from.request(1);
            return CompletableFuture.completedFuture(null);
        }
    }

    /** Complaints of the page's content policy and other errors, since the last call. */
    final List<String> complaints = new ArrayList<>();

    private JsonNode next() throws InterruptedException {
        @Nullable JsonNode next = answers.poll(LIMIT.toMillis(), TimeUnit.MILLISECONDS);
        if (next == null) {
            throw new AssertionError("Chromium says nothing");
        }
        String method = next.path("method").asString("");
        if (method.equals("Runtime.exceptionThrown") || method.equals("Log.entryAdded")) {
            complaints.add(next.path("params").toString());
        }
        return next;
    }

    private JsonNode call(String method, Map<String, ?> parameters) throws InterruptedException {
        int id = ++calls;
        socket.sendText(
                        JSON.writeValueAsString(
                                Map.of("id", id, "method", method, "params", parameters)),
                        true)
                .join();
        while (true) {
            JsonNode answer = next();
            if (answer.path("id").asInt(0) == id) {
                if (answer.has("error")) {
                    throw new AssertionError(method + ": " + answer.path("error"));
                }
                return answer.path("result");
            }
        }
    }

    /** Opens a page and waits until it is loaded. */
    void open(String url) throws InterruptedException {
        call("Page.navigate", Map.of("url", url));
        awaitLoad();
    }

    /** Waits until the next page is loaded. */
    void awaitLoad() throws InterruptedException {
        while (!next().path("method").asString("").equals("Page.loadEventFired")) {
            // Whatever else happens meanwhile.
        }
    }

    /** The value of an expression, or of what it promises. */
    JsonNode eval(String script) throws InterruptedException {
        JsonNode result =
                call(
                        "Runtime.evaluate",
                        Map.of("expression", script, "awaitPromise", true, "returnByValue", true));
        if (result.has("exceptionDetails")) {
            throw new AssertionError(script + ": " + result.path("exceptionDetails"));
        }
        return result.path("result").path("value");
    }

    /** Presses a key, for example {@code Tab}, {@code Enter} or {@code ArrowDown}. */
    void press(String key, int code) throws InterruptedException {
        String text = key.equals("Enter") ? "\r" : "";
        call(
                "Input.dispatchKeyEvent",
                Map.of(
                        "type",
                        text.isEmpty() ? "rawKeyDown" : "keyDown",
                        "key",
                        key,
                        "code",
                        key,
                        "text",
                        text,
                        "windowsVirtualKeyCode",
                        code));
        call(
                "Input.dispatchKeyEvent",
                Map.of("type", "keyUp", "key", key, "code", key, "windowsVirtualKeyCode", code));
    }

    /** How wide the window is, and whether its user likes it dark. */
    void look(int width, boolean dark) throws InterruptedException {
        call(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", 800, "deviceScaleFactor", 1, "mobile", false));
        call(
                "Emulation.setEmulatedMedia",
                Map.of(
                        "features",
                        List.of(
                                Map.of(
                                        "name",
                                        "prefers-color-scheme",
                                        "value",
                                        dark ? "dark" : "light"))));
    }

    /** Whether scripts of pages run. */
    void scripts(boolean on) throws InterruptedException {
        call("Emulation.setScriptExecutionDisabled", Map.of("value", !on));
    }

    /** Writes a picture of the whole page. */
    void picture(Path file) throws IOException, InterruptedException {
        capture(file, true);
    }

    /** Writes a picture of what is seen without scrolling. */
    void pictureOfWindow(Path file) throws IOException, InterruptedException {
        capture(file, false);
    }

    private void capture(Path file, boolean whole) throws IOException, InterruptedException {
        String png =
                call("Page.captureScreenshot", Map.of("captureBeyondViewport", whole))
                        .path("data")
                        .asString();
        Files.write(file, Base64.getDecoder().decode(png));
    }

    @Override
    public void close() {
        socket.abort();
        client.shutdownNow();
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
        process.onExit().join();
    }
}
