package org.etcdbench.cli.page;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import org.etcdbench.api.EtcdBench;
import org.etcdbench.cli.Repo;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.report.format.ReportFormats;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the HTML report's rendering and network requests in a real browser. */
@SystemTest
class HtmlReportIT {
  /** The Content-Security-Policy that Jenkins applies to artifacts. */
  private static final String JENKINS =
      "sandbox; default-src 'none'; img-src 'self'; style-src 'self';";

  private static final String QUICK = "results/reference/20270105T195726Z-quick";
  private static final String STORED =
      "bench-model/src/test/resources/org/etcdbench/core/result/store/";

  @TempDir private static Path directory;
  private static Chromium browser;
  private static String html;
  private static Path file;

  @BeforeAll
  static void start() throws Exception {
    StringBuilder text = new StringBuilder();
    ReportFormats.byName("html").write(result(), text);
    html = text.toString();
    file = Files.writeString(directory.resolve("report.html"), html);
    browser = Chromium.start(directory.resolve("profile"));
  }

  private static BenchResult result() {
    return ResultSamples.twoSizes();
  }

  @AfterAll
  static void stop() {
    if (browser != null) {
      browser.close();
    }
  }

  @BeforeEach
  void resetTheBrowser() throws Exception {
    browser.resize(1280, 900);
    browser.prefer("light");
  }

  @Test
  void showsAllOfItFromOneFileAndComplainsOfNothing() throws Exception {
    String url = file.toUri().toString();
    browser.open(url);

    assertThat(browser.evaluate("document.title").asText())
        .isEqualTo("etcd 3.6.4: 7 members compared with 3");
    String rows = "JSON.parse(document.getElementById('data').text).rows.length";
    assertThat(browser.evaluate(rows).asInt()).isEqualTo(4);
    assertThat(emptyCharts()).isEmpty();
    assertThat(browser.requests()).containsExactly(url);
    assertThat(browser.complaints()).isEmpty();
  }

  /** Returns the titles of charts that render with zero area. */
  private static String emptyCharts() throws Exception {
    openAll();
    assertThat(
            browser.evaluate("document.querySelectorAll('.chart:not([hidden] *)').length").asInt())
        .isPositive();
    return browser
        .evaluate(
            """
            Array.from(document.querySelectorAll('.chart:not([hidden] *)'))
              .filter(svg => {
                const box = svg.getBoundingClientRect();
                const drawn = svg.querySelector('path').getBoundingClientRect();
                return box.width < 200 || box.height < 40 || drawn.width + drawn.height < 20;
              })
              .map(svg => svg.querySelector('title').textContent).join('; ')\
            """)
        .asText();
  }

  private static void openAll() throws Exception {
    browser.evaluate("document.querySelectorAll('details').forEach(each => each.open = true)");
  }

  @ParameterizedTest
  @ValueSource(ints = {1280, 390})
  void fitsTheWindow(int width) throws Exception {
    browser.resize(width, 800);
    browser.open(file.toUri().toString());
    openAll();

    assertThat(browser.evaluate("document.documentElement.scrollWidth").asInt())
        .isLessThanOrEqualTo(width);
  }

  @ParameterizedTest
  @ValueSource(ints = {1280, 390})
  void showsOneLayoutOfEachChart(int width) throws Exception {
    browser.resize(width, 800);
    browser.open(file.toUri().toString());
    openAll();

    String visible =
        "[...document.querySelectorAll('figure svg')].filter(svg => svg.checkVisibility()).length";
    assertThat(browser.evaluate(visible).asInt())
        .isPositive()
        .isEqualTo(browser.evaluate("document.querySelectorAll('figure').length").asInt());
  }

  @Test
  void theAnswerIsOnTheFirstScreen() throws Exception {
    browser.resize(1366, 768);
    browser.open(file.toUri().toString());

    String bottom = "document.querySelector('#figures').getBoundingClientRect().bottom";
    assertThat(browser.evaluate(bottom).asInt()).isLessThan(768);
  }

  @Test
  void isDarkWhereThatIsPreferred() throws Exception {
    browser.open(file.toUri().toString());
    int light = brightness("document.body", "backgroundColor");
    browser.prefer("dark");

    assertThat(light).isGreaterThan(240);
    assertThat(brightness("document.body", "backgroundColor")).isLessThan(40);
    assertThat(brightness("document.body", "color")).isGreaterThan(200);
    assertThat(brightness("document.querySelector('svg text')", "color")).isGreaterThan(140);
  }

  /** The mean of red, green and blue, 0..255. */
  private static int brightness(String element, String property) throws Exception {
    String script =
        "(getComputedStyle(%s).%s.match(/\\d+/g) || []).slice(0, 3).map(Number)"
            .formatted(element, property);
    JsonNode colours = browser.evaluate(script);
    assertThat(colours).hasSize(3);
    return (colours.get(0).asInt() + colours.get(1).asInt() + colours.get(2).asInt()) / 3;
  }

  /** Unstyled charts assume a white background, even if the user prefers dark mode. */
  @ParameterizedTest
  @ValueSource(strings = {"light", "dark"})
  void isLaidOutWithoutScriptsAndStyles(String preferred) throws Exception {
    browser.prefer(preferred);
    List<String> asked = new CopyOnWriteArrayList<>();
    HttpServer server = serve(asked);
    try {
      browser.open("http://127.0.0.1:" + server.getAddress().getPort() + "/report.html");

      // confirm that both the script and the style sheet were blocked
      assertThat(browser.evaluate("document.getElementById('copy-figures').hidden").asBoolean())
          .isTrue();
      assertThat(browser.evaluate("getComputedStyle(document.body).marginTop").asText())
          .isEqualTo("8px");
      assertThat(brightness("document.body", "color")).isLessThan(40);
      assertThat(brightness("document.querySelector('svg text')", "color")).isLessThan(140);
      assertThat(emptyCharts()).isEmpty();
      assertThat(coloursOfLines()).hasSizeGreaterThan(2);
      assertThat(cellsThatCanBeRead()).isGreaterThan(30);
      // browsers sometimes request a favicon on their own
      assertThat(asked)
          .filteredOn(path -> !path.equals("/favicon.ico"))
          .containsExactly("/report.html");
    } finally {
      server.stop(0);
    }
  }

  private static HttpServer serve(List<String> asked) throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          asked.add(exchange.getRequestURI().getPath());
          byte[] body = html.getBytes(StandardCharsets.UTF_8);
          exchange.getResponseHeaders().add("Content-Type", "text/html; charset=utf-8");
          exchange.getResponseHeaders().add("Content-Security-Policy", JENKINS);
          exchange.sendResponseHeaders(200, body.length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
    server.start();
    return server;
  }

  private static List<String> coloursOfLines() throws Exception {
    JsonNode colours =
        browser.evaluate(
            "Array.from(new Set(Array.from(document.querySelectorAll('svg [color]'))"
                + ".map(each => getComputedStyle(each).color))).join(';')");
    return List.of(colours.asText().split(";"));
  }

  private static int cellsThatCanBeRead() throws Exception {
    return browser
        .evaluate(
            "Array.from(document.querySelectorAll('td'))"
                + ".filter(cell => cell.getBoundingClientRect().width > 5).length")
        .asInt();
  }

  @Test
  void printsOnePageAndWhatIsOpen() throws Exception {
    browser.open(file.toUri().toString());

    assertThat(printedPages()).isOne();
    browser.evaluate("document.getElementById('comparison').open = true");
    assertThat(printedPages()).isEqualTo(2);
  }

  private static int printedPages() throws Exception {
    String pdf = browser.call("Page.printToPDF", "{}").path("data").asText();
    String text = new String(Base64.getDecoder().decode(pdf), StandardCharsets.ISO_8859_1);
    assertThat(text).startsWith("%PDF");
    return text.split("/Type /Page\\b", -1).length - 1;
  }

  /** Copying the picture would fail if the image tainted the canvas. */
  @ParameterizedTest
  @ValueSource(strings = {"copy-figures", "copy-picture"})
  void givesFiguresAndPictureToTheReader(String button) throws Exception {
    browser.open(file.toUri().toString());

    browser.evaluate(
        """
        window.said = new Promise(done => {
          const button = document.getElementById('%s');
          new MutationObserver(() => done(button.textContent)).observe(button, {childList: true});
        });
        0\
        """
            .formatted(button));
    browser.click(button);
    String said = browser.evaluate("said").asText();

    assertThat(said).isIn("Copied", "Saved");
  }

  @ParameterizedTest
  @ValueSource(strings = {"light", "dark"})
  void axeFindsNothing(String preferred) throws Exception {
    browser.prefer(preferred);
    browser.open(file.toUri().toString());
    openAll();

    assertThat(violations("document")).isEmpty();
  }

  @Test
  void anEstimateIsChartedOnTheFirstScreenPrintedOnOnePageAndCopied() throws Exception {
    browser.resize(1366, 768);
    openStored(QUICK);
    browser.evaluate(
        "document.addEventListener('copy', () => window.copied = getSelection().toString()); 0");

    browser.click("copy-figures");

    String chart = "document.querySelector('.chart')";
    assertThat(browser.evaluate(chart + ".textContent").asText()).contains("-16% (-34% to -5%)");
    assertThat(browser.evaluate(chart + ".getBoundingClientRect().bottom").asInt()).isLessThan(768);
    assertThat(browser.evaluate("copied").asText()).containsSubsequence("152", "182", "6,189");
    assertThat(violations("'#sheet'")).isEmpty();
    assertThat(printedPages()).isOne();
  }

  private static void openStored(String result) throws Exception {
    String page = EtcdBench.load(Repo.root().resolve(result)).as("html");
    browser.open(
        Files.writeString(Files.createTempFile(directory, "page", ".html"), page)
            .toUri()
            .toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {QUICK, STORED + "e668f1c/capacity", STORED + "e668f1c/disturb"})
  void theAnswerIsTheOnlyLargeText(String result) throws Exception {
    openStored(result);

    String large =
        """
        [...document.querySelectorAll('#sheet *')]
          .map(each => each.className + ' ' + getComputedStyle(each).fontSize)
          .filter(text => parseFloat(text.split(' ').pop()) > 16).join()\
        """;
    assertThat(browser.evaluate(large).asText()).isEqualTo("answer 22.4px");
  }

  @ParameterizedTest
  @ValueSource(strings = {QUICK, STORED + "e668f1c/capacity", STORED + "e668f1c/disturb"})
  void aPhoneShowsIntervalsAndVerdictsWithoutScrolling(String result) throws Exception {
    browser.resize(390, 800);
    openStored(result);
    openAll();

    String cutOff =
        """
        [...document.querySelectorAll(':is(#sheet, #capacity, #steps, .ratio) td:not(:empty)')]
          .filter(cell => cell.getBoundingClientRect().right > 390).map(cell => cell.textContent)\
        """;
    assertThat(browser.evaluate(cutOff)).isEmpty();
  }

  /** The accessibility rules that a part of the page violates. */
  private static JsonNode violations(String context) throws Exception {
    browser.evaluate(axe() + ";0");
    return browser.evaluate(
        "axe.run("
            + context
            + ").then(result => result.violations.map("
            + "each => each.id + ': ' + each.nodes.map(node => node.html).join('; ')))");
  }

  private static String axe() throws IOException {
    try (InputStream in = HtmlReportIT.class.getResourceAsStream("/axe.min.js")) {
      return new String(
          Objects.requireNonNull(in, "axe is missing").readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
