package org.etcdbench.testing;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Builds commands that start a child JVM from a test. */
public final class JavaProcess {
  private JavaProcess() {}

  /**
   * Returns the command that runs a test main class. Disables the C2 compiler, which does not help
   * a short-lived process, and performance data files, which cause warnings on stdout when
   * containers share a temporary directory.
   */
  public static List<String> command(Class<?> main, String... args) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(
        List.of("-XX:-UsePerfData", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx256m"));
    // surefire may hide the class path in the manifest of a jar
    String own = System.getProperty("java.class.path");
    command.addAll(List.of("-cp", System.getProperty("surefire.test.class.path", own)));
    command.add(main.getName());
    command.addAll(List.of(args));
    return command;
  }
}
