package org.etcdbench.report.write;

import static org.etcdbench.core.util.Units.MS_PER_S;

import java.io.IOException;
import java.io.StringWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

/**
 * A test suite in JUnit XML, limited to what the schemas of Maven Surefire and the Jenkins xUnit
 * plugin both allow. They have no test case properties, so figures go in {@code system-out} as
 * {@code name=value} lines.
 *
 * @param properties the suite's properties, in output order
 */
public record JUnitXml(
    String name,
    Instant startedAt,
    Duration time,
    Map<String, String> properties,
    List<Case> cases) {

  /** The format requires timestamps without a zone, so they are in UTC. */
  private static final DateTimeFormatter TIMESTAMP =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss", Locale.ROOT).withZone(ZoneOffset.UTC);

  private static final String INDENT = "  ";

  public JUnitXml {
    Objects.requireNonNull(name, "name is null");
    Objects.requireNonNull(startedAt, "startedAt is null");
    Objects.requireNonNull(time, "time is null");
    properties = Collections.unmodifiableMap(new LinkedHashMap<>(properties));
    cases = List.copyOf(cases);
  }

  /**
   * A test case. CI servers track its history by class name and name.
   *
   * @param className the text before the last {@code .} is shown as the package
   * @param figures values by name, in output order
   */
  public record Case(
      String className, String name, Duration time, Outcome outcome, Map<String, String> figures) {
    public Case {
      Objects.requireNonNull(className, "className is null");
      Objects.requireNonNull(name, "name is null");
      Objects.requireNonNull(time, "time is null");
      Objects.requireNonNull(outcome, "outcome is null");
      figures = Collections.unmodifiableMap(new LinkedHashMap<>(figures));
    }
  }

  /** How a test case ended. */
  public sealed interface Outcome {
    /** The test passed. */
    record Passed() implements Outcome {}

    /**
     * The test failed.
     *
     * @param type the kind of failure, such as a finding code
     * @param message a one-line summary
     * @param text the details
     */
    record Failed(String type, String message, String text) implements Outcome {
      public Failed {
        Objects.requireNonNull(type, "type is null");
        Objects.requireNonNull(message, "message is null");
        Objects.requireNonNull(text, "text is null");
      }
    }

    /**
     * An error prevented the test from running.
     *
     * @param type the kind of error
     * @param message a one-line summary
     * @param text the details
     */
    record Erred(String type, String message, String text) implements Outcome {
      public Erred {
        Objects.requireNonNull(type, "type is null");
        Objects.requireNonNull(message, "message is null");
        Objects.requireNonNull(text, "text is null");
      }
    }

    /**
     * The test was not run or was inconclusive.
     *
     * @param message the reason, in one line
     */
    record Skipped(String message) implements Outcome {
      public Skipped {
        Objects.requireNonNull(message, "message is null");
      }
    }
  }

  public void write(Appendable out) throws IOException {
    StringWriter text = new StringWriter();
    try {
      // use the JDK's implementation, regardless of the class path
      XMLStreamWriter xml = XMLOutputFactory.newDefaultFactory().createXMLStreamWriter(text);
      xml.writeStartDocument("UTF-8", "1.0");
      write(xml);
      xml.writeEndDocument();
      xml.close();
    } catch (XMLStreamException e) {
      throw new IOException("cannot write XML: " + e.getMessage(), e);
    }
    out.append(text.toString()).append('\n');
  }

  private void write(XMLStreamWriter xml) throws XMLStreamException {
    newLine(xml, 0);
    xml.writeStartElement("testsuite");
    attribute(xml, "name", name);
    attribute(xml, "tests", Integer.toString(cases.size()));
    attribute(xml, "failures", count(Outcome.Failed.class));
    attribute(xml, "errors", count(Outcome.Erred.class));
    attribute(xml, "skipped", count(Outcome.Skipped.class));
    attribute(xml, "time", seconds(time));
    attribute(xml, "timestamp", TIMESTAMP.format(startedAt));
    if (!properties.isEmpty()) {
      newLine(xml, 1);
      xml.writeStartElement("properties");
      for (Map.Entry<String, String> property : properties.entrySet()) {
        newLine(xml, 2);
        xml.writeEmptyElement("property");
        attribute(xml, "name", property.getKey());
        attribute(xml, "value", property.getValue());
      }
      endElement(xml, 1);
    }
    for (Case testCase : cases) {
      write(testCase, xml);
    }
    endElement(xml, 0);
  }

  private static void write(Case testCase, XMLStreamWriter xml) throws XMLStreamException {
    newLine(xml, 1);
    xml.writeStartElement("testcase");
    attribute(xml, "classname", testCase.className());
    attribute(xml, "name", testCase.name());
    attribute(xml, "time", seconds(testCase.time()));
    if (testCase.outcome() instanceof Outcome.Failed failed) {
      element(xml, "failure", failed.type(), failed.message(), failed.text());
    } else if (testCase.outcome() instanceof Outcome.Erred error) {
      element(xml, "error", error.type(), error.message(), error.text());
    } else if (testCase.outcome() instanceof Outcome.Skipped skipped) {
      newLine(xml, 2);
      xml.writeEmptyElement("skipped");
      attribute(xml, "message", skipped.message());
    }
    if (!testCase.figures().isEmpty()) {
      newLine(xml, 2);
      xml.writeStartElement("system-out");
      xml.writeCharacters(
          testCase.figures().entrySet().stream()
              .map(figure -> oneLine(figure.getKey()) + "=" + oneLine(figure.getValue()) + "\n")
              .collect(Collectors.joining("", "\n", "")));
      xml.writeEndElement();
    }
    endElement(xml, 1);
  }

  private static void element(
      XMLStreamWriter xml, String name, String type, String message, String text)
      throws XMLStreamException {
    newLine(xml, 2);
    xml.writeStartElement(name);
    attribute(xml, "message", message);
    attribute(xml, "type", type);
    xml.writeCharacters(allowed(text));
    xml.writeEndElement();
  }

  private String count(Class<? extends Outcome> kind) {
    return Long.toString(cases.stream().filter(c -> kind.isInstance(c.outcome())).count());
  }

  private static String seconds(Duration time) {
    return String.format(Locale.ROOT, "%.3f", time.toMillis() / MS_PER_S);
  }

  private static void attribute(XMLStreamWriter xml, String name, String value)
      throws XMLStreamException {
    xml.writeAttribute(name, oneLine(value));
  }

  private static void newLine(XMLStreamWriter xml, int level) throws XMLStreamException {
    xml.writeCharacters("\n" + INDENT.repeat(level));
  }

  private static void endElement(XMLStreamWriter xml, int level) throws XMLStreamException {
    newLine(xml, level);
    xml.writeEndElement();
  }

  /** Replaces line breaks and tabs with spaces, as XML parsers do in attributes. */
  private static String oneLine(String text) {
    return allowed(text).replace('\n', ' ').replace('\t', ' ');
  }

  /** Removes control characters and unpaired surrogates, which XML 1.0 forbids. */
  private static String allowed(String text) {
    return text.codePoints()
        .filter(JUnitXml::isAllowed)
        .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
        .toString();
  }

  private static boolean isAllowed(int c) {
    boolean noCharacter = c == 0xFFFE || c == 0xFFFF || (c >= 0xD800 && c <= 0xDFFF);
    return c == '\n' || c == '\t' || !(Character.isISOControl(c) || noCharacter);
  }
}
