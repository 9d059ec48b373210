package io.acko.adapters.testkit.browser;

import io.acko.adapters.crd.yaml.InvalidYamlException;
import io.acko.adapters.crd.yaml.PrettyJson;
import io.acko.adapters.crd.yaml.YamlCodec;
import io.acko.adapters.testkit.cluster.RequiredPrograms;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Drives Chromium through WebDriver. If it is missing, tests are skipped unless the build requires
 * it.
 */
public final class Browser implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private static final List<String> QUIET =
      List.of(
          "--headless",
          "--disable-gpu",
          "--disable-quic",
          "--no-first-run",
          "--disable-background-networking",
          "--disable-component-update",
          "--disable-sync");

  private final Process driver;
  private final Path profile;
  private final HttpClient http = HttpClient.newHttpClient();
  private final String base;
  private String session = "";

  private Browser(Process driver, Path profile, int port) {
    this.driver = driver;
    this.profile = profile;
    base = "http://127.0.0.1:" + port;
  }

  /** Starts a headless browser with an empty profile. */
  public static Browser open() throws IOException, InterruptedException {
    RequiredPrograms.need("the browser tests ARE SKIPPED", "chromium", "chromedriver");
    int port;
    try (ServerSocket free = new ServerSocket(0)) {
      port = free.getLocalPort();
    }
    Process driver =
        new ProcessBuilder("chromedriver", "--port=" + port, "--log-level=SEVERE")
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    Browser browser = new Browser(driver, Files.createTempDirectory("browser"), port);
    browser.begin();
    return browser;
  }

  private void begin() throws IOException, InterruptedException {
    List<String> arguments = new ArrayList<>(QUIET);
    arguments.add("--user-data-dir=" + profile);
    if (System.getProperty("user.name").equals("root")) {
      arguments.add("--no-sandbox");
    }
    JsonObject desired =
        JsonObject.build()
            .put(
                "goog:chromeOptions",
                JsonObject.build().put("args", JsonArray.ofTexts(arguments)).build())
            .put("goog:loggingPrefs", JsonObject.build().put("browser", "ALL").build())
            .build();
    JsonObject capabilities =
        JsonObject.build()
            .put("capabilities", JsonObject.build().put("alwaysMatch", desired).build())
            .build();
    long until = System.nanoTime() + TIMEOUT.toNanos();
    while (session.isEmpty()) {
      try {
        session =
            "/session/" + send("/session", capabilities).asMap().text("sessionId").orElseThrow();
      } catch (IOException notYet) {
        if (System.nanoTime() > until) {
          throw notYet;
        }
        Thread.sleep(100);
      }
    }
  }

  /** Emulates a screen width and a color scheme. */
  public void emulate(int width, boolean dark) throws IOException, InterruptedException {
    command(
        "Emulation.setDeviceMetricsOverride",
        JsonObject.build()
            .put("width", width)
            .put("height", 900)
            .put("deviceScaleFactor", 1)
            .put("mobile", width < 600)
            .build());
    JsonObject scheme =
        JsonObject.build()
            .put("name", "prefers-color-scheme")
            .put("value", dark ? "dark" : "light")
            .build();
    command(
        "Emulation.setEmulatedMedia",
        JsonObject.build().put("features", JsonArray.of(List.of(scheme))).build());
  }

  /** Opens a page and waits until it has loaded. */
  public void visit(URI page) throws IOException, InterruptedException {
    send(session + "/url", JsonObject.build().put("url", page.toString()).build());
  }

  /** Runs a script in the page and returns its result as text. */
  public String run(String script) throws IOException, InterruptedException {
    return send(
            session + "/execute/sync",
            JsonObject.build().put("script", script).put("args", JsonArray.of(List.of())).build())
        .asText()
        .orElse("");
  }

  /**
   * Returns the console errors since the last call, including content security policy violations.
   */
  public List<String> consoleErrors() throws IOException, InterruptedException {
    return send(session + "/se/log", JsonObject.build().put("type", "browser").build())
        .asList()
        .maps()
        .stream()
        .map(one -> one.text("message").orElse(""))
        .toList();
  }

  /** Types text into the element that has the focus. */
  public void type(String text) throws IOException, InterruptedException {
    command("Input.insertText", JsonObject.build().put("text", text).build());
  }

  /** Saves a screenshot of the whole page, or only of what fits the screen. */
  public void screenshot(Path file, boolean wholePage) throws IOException, InterruptedException {
    JsonValue shot =
        command(
            "Page.captureScreenshot",
            JsonObject.build().put("captureBeyondViewport", wholePage).build());
    Files.write(file, Base64.getDecoder().decode(shot.asMap().text("data").orElseThrow()));
  }

  private JsonValue command(String name, JsonObject given)
      throws IOException, InterruptedException {
    return send(
        session + "/goog/cdp/execute",
        JsonObject.build().put("cmd", name).put("params", given).build());
  }

  private JsonValue send(String path, JsonObject body) throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(base + path))
            .timeout(TIMEOUT)
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(PrettyJson.write(body)))
            .build();
    HttpResponse<String> answer = http.send(request, HttpResponse.BodyHandlers.ofString());
    if (answer.statusCode() != 200) {
      throw new AssertionError(path + ": " + answer.body());
    }
    try {
      return YamlCodec.read("answer", answer.body()).getFirst().object().get("value").orElseThrow();
    } catch (InvalidYamlException unreadable) {
      throw new AssertionError(unreadable);
    }
  }

  @Override
  public void close() throws IOException {
    // A running process would keep writing to the profile directory.
    List<ProcessHandle> all =
        Stream.concat(driver.descendants(), Stream.of(driver.toHandle())).toList();
    all.forEach(ProcessHandle::destroyForcibly);
    all.forEach(one -> one.onExit().join());
    http.close();
    try (Stream<Path> files = Files.walk(profile)) {
      files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
    }
  }
}
