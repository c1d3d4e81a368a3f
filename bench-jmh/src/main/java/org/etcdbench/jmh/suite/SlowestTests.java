package org.etcdbench.jmh.suite;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** Prints the slowest test classes at the end of {@code mvn verify}. */
public final class SlowestTests {
  private static final int MAX_CLASSES = 10;

  private SlowestTests() {}

  /** A test class's wall-clock time. Classes run in parallel, so the times overlap. */
  record TestClass(String name, double seconds) {}

  /** Reads the reports of all modules below the directory that is given. */
  public static void main(String[] args) throws IOException, XMLStreamException {
    System.out.print(text(read(Path.of(args[0]))));
  }

  static List<TestClass> read(Path root) throws IOException, XMLStreamException {
    List<TestClass> classes = new ArrayList<>();
    for (Path module : list(root)) {
      for (String directory : List.of("surefire-reports", "failsafe-reports")) {
        for (Path file : list(module.resolve("target").resolve(directory))) {
          if (file.getFileName().toString().matches("TEST-.*\\.xml")) {
            classes.add(testClass(file));
          }
        }
      }
    }
    return classes;
  }

  private static List<Path> list(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(directory)) {
      return files.sorted().toList();
    }
  }

  private static TestClass testClass(Path report) throws IOException, XMLStreamException {
    XMLInputFactory factory = XMLInputFactory.newFactory();
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    try (InputStream in = Files.newInputStream(report)) {
      XMLStreamReader reader = factory.createXMLStreamReader(in);
      reader.nextTag();
      String name = reader.getAttributeValue(null, "name");
      // the value may have thousands separators
      String time = reader.getAttributeValue(null, "time").replace(",", "");
      return new TestClass(name, Double.parseDouble(time));
    }
  }

  static String text(List<TestClass> classes) {
    StringBuilder text = new StringBuilder("The slowest test classes, in seconds:\n");
    classes.stream()
        .sorted(Comparator.comparingDouble(TestClass::seconds).reversed())
        .limit(MAX_CLASSES)
        .forEach(
            one ->
                text.append(String.format(Locale.ROOT, "%7.1f  %s%n", one.seconds(), one.name())));
    return text.toString();
  }
}
