package org.etcdbench.jmh.suite;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/**
 * Lists the failed and flaky tests in Surefire's and Failsafe's XML reports.
 *
 * <p>CI runs this file from source, also after a compile error, so it may use only the JDK.
 */
public final class TestSummary {
  private static final int MAX_MESSAGE_CHARS = 200;

  private final List<TestCase> tests;

  private TestSummary(List<TestCase> tests) {
    this.tests = tests;
  }

  private enum Outcome {
    PASSED,
    SKIPPED,
    FAILED,
    /** Failed, and passed when it ran again. */
    FLAKY
  }

  private record TestCase(String name, Outcome outcome, String message) {}

  /** Reads the reports below a directory. Exits with 1 if a test failed, or if none passed. */
  public static void main(String[] args) throws IOException, ParserConfigurationException {
    TestSummary summary = read(Path.of(args[0]));
    System.out.print(summary.text());
    System.exit(summary.passed() ? 0 : 1);
  }

  static TestSummary read(Path directory) throws IOException, ParserConfigurationException {
    DocumentBuilder parser = DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder();
    // the parser's own handler would also print each error
    parser.setErrorHandler(new DefaultHandler());
    List<TestCase> tests = new ArrayList<>();
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path report : files.filter(TestSummary::isReport).sorted().toList()) {
        tests.addAll(testsIn(report, parser));
      }
    }
    return new TestSummary(tests);
  }

  private static boolean isReport(Path file) {
    return String.valueOf(file.getFileName()).matches("TEST-.*\\.xml");
  }

  private static List<TestCase> testsIn(Path report, DocumentBuilder parser) throws IOException {
    try {
      Element suite = parser.parse(report.toFile()).getDocumentElement();
      return descendants(suite, "testcase").map(TestSummary::testCase).toList();
    } catch (SAXException e) {
      String name = String.valueOf(report.getFileName());
      return List.of(new TestCase(name, Outcome.FAILED, "damaged report: " + e.getMessage()));
    }
  }

  private static TestCase testCase(Element test) {
    String className = test.getAttribute("classname").replaceFirst(".*\\.", "");
    // a failure in the set-up or teardown of a class has no method
    String method = test.getAttribute("name");
    String name = method.isEmpty() ? className : className + "." + method;
    Optional<Element> failure = descendants(test, "failure", "error").findFirst();
    if (failure.isPresent()) {
      return new TestCase(name, Outcome.FAILED, message(failure.get()));
    }
    List<Element> flakes = descendants(test, "flakyFailure", "flakyError").toList();
    if (!flakes.isEmpty()) {
      // Failsafe also reports an @AfterAll method that failed in both runs as flaky
      Outcome outcome = flakes.size() == 1 ? Outcome.FLAKY : Outcome.FAILED;
      return new TestCase(name, outcome, message(flakes.get(0)));
    }
    boolean skipped = descendants(test, "skipped").findAny().isPresent();
    return new TestCase(name, skipped ? Outcome.SKIPPED : Outcome.PASSED, "");
  }

  private static Stream<Element> descendants(Element parent, String... tags) {
    return Stream.of(tags)
        .flatMap(
            tag -> {
              NodeList nodes = parent.getElementsByTagName(tag);
              return IntStream.range(0, nodes.getLength()).mapToObj(i -> (Element) nodes.item(i));
            });
  }

  /**
   * Returns the start of the message on one line. Its first line alone often says too little, as in
   * AssertJ's "Expecting actual:".
   */
  private static String message(Element failure) {
    String message = failure.getAttribute("message").replaceAll("[\\s\\p{Cntrl}]+", " ").strip();
    if (message.isEmpty()) {
      return failure.getAttribute("type");
    }
    return message.length() <= MAX_MESSAGE_CHARS
        ? message
        : message.substring(0, MAX_MESSAGE_CHARS) + "...";
  }

  boolean passed() {
    return count(Outcome.FAILED) == 0 && countPassed() > 0;
  }

  /** One line for each failed test, then for each flaky test, then the counts. */
  String text() {
    return lines(Outcome.FAILED)
        + lines(Outcome.FLAKY)
        + countPassed()
        + " passed, "
        + count(Outcome.FAILED)
        + " failed, "
        + count(Outcome.SKIPPED)
        + " skipped\n";
  }

  private String lines(Outcome outcome) {
    return with(outcome)
        .map(test -> "%-7s %s: %s\n".formatted(outcome, test.name(), test.message()))
        .collect(Collectors.joining());
  }

  private long countPassed() {
    return count(Outcome.PASSED) + count(Outcome.FLAKY);
  }

  private long count(Outcome outcome) {
    return with(outcome).count();
  }

  private Stream<TestCase> with(Outcome outcome) {
    return tests.stream().filter(test -> test.outcome() == outcome);
  }
}
