package io.acko.adapters.statuspage.page;

import io.acko.adapters.crd.yaml.JsonText;
import io.acko.adapters.crd.yaml.UnreadableTextException;
import io.acko.adapters.crd.yaml.YamlText;
import io.acko.adapters.testkit.cluster.Programs;
import io.acko.domain.document.ListValue;
import io.acko.domain.document.MapValue;
import io.acko.domain.document.Value;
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
 * Chromium, driven as WebDriver says. Without it tests are skipped, unless real things are required
 * of this run.
 */
final class Browser implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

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

  static Browser open() throws IOException, InterruptedException {
    Programs.need("no page IS TESTED IN A BROWSER", "chromium", "chromedriver");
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
    MapValue wanted =
        MapValue.build()
            .put(
                "goog:chromeOptions",
                MapValue.build().put("args", ListValue.ofTexts(arguments)).build())
            .put("goog:loggingPrefs", MapValue.build().put("browser", "ALL").build())
            .build();
    MapValue capabilities =
        MapValue.build()
            .put("capabilities", MapValue.build().put("alwaysMatch", wanted).build())
            .build();
    long until = System.nanoTime() + PATIENCE.toNanos();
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

  /** As on a screen of some width, for eyes that like it dark or light. */
  void look(int width, boolean dark) throws IOException, InterruptedException {
    command(
        "Emulation.setDeviceMetricsOverride",
        MapValue.build()
            .put("width", width)
            .put("height", 900)
            .put("deviceScaleFactor", 1)
            .put("mobile", width < 600)
            .build());
    MapValue scheme =
        MapValue.build()
            .put("name", "prefers-color-scheme")
            .put("value", dark ? "dark" : "light")
            .build();
    command(
        "Emulation.setEmulatedMedia",
        MapValue.build().put("features", ListValue.of(List.of(scheme))).build());
  }

  void visit(URI page) throws IOException, InterruptedException {
    send(session + "/url", MapValue.build().put("url", page.toString()).build());
  }

  /** What a script in the page gives back, as text. */
  String run(String script) throws IOException, InterruptedException {
    return send(
            session + "/execute/sync",
            MapValue.build().put("script", script).put("args", ListValue.of(List.of())).build())
        .asText()
        .orElse("");
  }

  /** What the browser complained of since it was last asked: refused styles and scripts too. */
  List<String> complaints() throws IOException, InterruptedException {
    return send(session + "/se/log", MapValue.build().put("type", "browser").build())
        .asList()
        .maps()
        .stream()
        .map(one -> one.text("message").orElse(""))
        .toList();
  }

  /** Keeps what it shows, for people to look at. */
  void picture(Path file) throws IOException, InterruptedException {
    Value shot =
        command(
            "Page.captureScreenshot", MapValue.build().put("captureBeyondViewport", true).build());
    Files.write(file, Base64.getDecoder().decode(shot.asMap().text("data").orElseThrow()));
  }

  private Value command(String name, MapValue given) throws IOException, InterruptedException {
    return send(
        session + "/goog/cdp/execute",
        MapValue.build().put("cmd", name).put("params", given).build());
  }

  private Value send(String path, MapValue body) throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(base + path))
            .timeout(PATIENCE)
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(JsonText.write(body)))
            .build();
    HttpResponse<String> answer = http.send(request, HttpResponse.BodyHandlers.ofString());
    if (answer.statusCode() != 200) {
      throw new AssertionError(path + ": " + answer.body());
    }
    try {
      return YamlText.read("answer", answer.body()).getFirst().object().get("value").orElseThrow();
    } catch (UnreadableTextException unreadable) {
      throw new AssertionError(unreadable);
    }
  }

  @Override
  public void close() throws IOException {
    // Whoever still runs still writes into the profile.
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
