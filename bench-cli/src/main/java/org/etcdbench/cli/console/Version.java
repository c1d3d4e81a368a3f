package org.etcdbench.cli.console;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.Properties;
import org.etcdbench.api.runner.Runner;
import picocli.CommandLine.IVersionProvider;

/** The version that the build wrote into the jar. */
public final class Version implements IVersionProvider {

  public static String text() {
    return Runner.version();
  }

  @Override
  public String[] getVersion() {
    return new String[] {
      "etcd-bench " + text() + commit().map(id -> " (commit " + id + ")").orElse("")
    };
  }

  /** Returns the commit ID; empty if the jar was not built from a Git checkout. */
  private static Optional<String> commit() {
    Properties build = new Properties();
    try (InputStream in = Version.class.getResourceAsStream("git.properties")) {
      if (in != null) {
        build.load(in);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return Optional.ofNullable(build.getProperty("git.commit.id.abbrev"));
  }
}
