package org.etcdbench.jmh;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Builds JVM command lines with the launcher's options. */
public final class Jvm {
  /** The first Java version that needs flags for native and unsafe memory access. */
  private static final int ASKS_FOR_NATIVE_ACCESS = 24;

  private Jvm() {}

  /** Returns a command that runs a main class in a new JVM with the current class path. */
  public static List<String> command(Class<?> main, String... args) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of(options("common"), options("load"), options("preallocated")));
    if (Runtime.version().feature() >= ASKS_FOR_NATIVE_ACCESS) {
      command.add(options("java-24"));
    }
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
    command.addAll(List.of(args));
    return command;
  }

  private static String options(String name) {
    return "@"
        + Path.of(System.getProperty("etcdbench.home", "."), "config", "jvm", name + ".args");
  }
}
