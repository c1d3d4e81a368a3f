package org.etcdbench.testing.tier;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.opentest4j.TestAbortedException;

/**
 * Decides what happens to a test whose component, such as Docker or an etcd version, is missing.
 */
public final class Components {
  private Components() {}

  /** Ends the test unless the component is present. */
  public static void require(boolean present, String reason) {
    if (!present) {
      throw missing(reason);
    }
  }

  /** The exception to throw: it fails the test in CI and skips it elsewhere. */
  public static RuntimeException missing(String reason) {
    return missing(reason, System.getenv());
  }

  static RuntimeException missing(String reason, Map<String, String> environment) {
    return Boolean.parseBoolean(environment.get("CI"))
        ? new IllegalStateException("CI requires every component, but " + reason)
        : new TestAbortedException(reason);
  }

  /** Finds a program on the {@code PATH}, and ends the test if it is not there. */
  public static Path program(String name) {
    return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
        .map(directory -> Path.of(directory, name))
        .filter(Files::isExecutable)
        .findFirst()
        .orElseThrow(() -> missing(name + " is not on the PATH"));
  }
}
