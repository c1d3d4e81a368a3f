package org.etcdbench.runner;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.LocalDate;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;

/** Identifies this build of etcd-bench. */
public final class ToolBuild {
  private ToolBuild() {}

  /** The version of the jar, such as {@code 0.1.0}. */
  public static String version() {
    return Objects.requireNonNullElse(
        ToolBuild.class.getPackage().getImplementationVersion(), "development");
  }

  /**
   * The version that results record, with the commit as build metadata: {@code 0.1.0+f9695f9}.
   * Builds between two releases share a version, and any of them can change a measurement.
   */
  public static String versionWithCommit() {
    return version() + commit().map(id -> "+" + id).orElse("");
  }

  /** The abbreviated commit ID; empty if the jar was not built from a Git checkout. */
  public static Optional<String> commit() {
    return gitProperty("git.commit.id.abbrev");
  }

  /** The commit's date in UTC; empty if the jar was not built from a Git checkout. */
  public static Optional<LocalDate> commitDate() {
    return gitProperty("git.commit.time").map(LocalDate::parse);
  }

  private static Optional<String> gitProperty(String name) {
    Properties build = new Properties();
    try (InputStream in = ToolBuild.class.getResourceAsStream("git.properties")) {
      if (in != null) {
        build.load(in);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return Optional.ofNullable(build.getProperty(name));
  }
}
