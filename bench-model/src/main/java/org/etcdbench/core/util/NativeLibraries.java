package org.etcdbench.core.util;

import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.slf4j.LoggerFactory;

/**
 * Gives Netty a directory from which it can load epoll and BoringSSL. It unpacks them into the
 * temporary directory, which hardened machines mount {@code noexec} or read-only.
 */
public final class NativeLibraries {
  static final String WORK_DIRECTORY = "io.netty.native.workdir";

  private static final NativeLibraries PROCESS =
      new NativeLibraries(System.getenv(), System.getProperties());

  private final Map<String, String> environment;
  private final Properties properties;
  private boolean chosen;

  NativeLibraries(Map<String, String> environment, Properties properties) {
    this.environment = environment;
    this.properties = properties;
  }

  /**
   * Chooses the directory, once. Netty reads the choice only when it loads its first library, so
   * every class that can cause that calls this in its static initializer.
   */
  public static void prepare() {
    PROCESS.chooseDirectory();
  }

  /** Names the directories that failed, and a remedy; empty if the directory is usable. */
  public static Optional<String> obstacle() {
    return PROCESS.findObstacle();
  }

  synchronized void chooseDirectory() {
    // the libraries are bundled only for Linux
    if (!chosen && linux() && named().isEmpty() && !Directories.takesPrograms(temporary())) {
      privateIn(() -> new CacheLocation(environment, properties).directory(), "native")
          .or(() -> privateIn(this::runtimeDirectory, "etcd-bench-native"))
          .ifPresent(directory -> properties.setProperty(WORK_DIRECTORY, directory.toString()));
    }
    chosen = true;
  }

  Optional<String> findObstacle() {
    if (!linux() || Directories.takesPrograms(named().orElseGet(this::temporary))) {
      return Optional.empty();
    }
    String remedy = " to a directory of your own that is writable and not mounted noexec";
    return Optional.of(
        named()
            .map(directory -> directory + "; set " + WORK_DIRECTORY + remedy)
            .orElse(temporary() + " or the cache; set " + CacheLocation.VARIABLE + remedy));
  }

  private boolean linux() {
    return properties.getProperty("os.name", "").startsWith("Linux");
  }

  private Optional<Path> named() {
    return Optional.ofNullable(properties.getProperty(WORK_DIRECTORY)).map(Path::of);
  }

  private Path temporary() {
    return Path.of(
        properties.getProperty("io.netty.tmpdir", properties.getProperty("java.io.tmpdir")));
  }

  private Path runtimeDirectory() throws IOException {
    Path directory = Path.of(environment.getOrDefault("XDG_RUNTIME_DIR", ""));
    if (!directory.isAbsolute() || !directory.toFile().isDirectory()) {
      throw new IOException("XDG_RUNTIME_DIR names no directory");
    }
    return directory;
  }

  private interface Parent {
    Path find() throws IOException;
  }

  private static Optional<Path> privateIn(Parent parent, String prefix) {
    try {
      return Optional.of(Directories.privateIn(parent.find(), prefix))
          .filter(Directories::takesPrograms);
    } catch (IOException | NoCacheException | InvalidPathException e) {
      LoggerFactory.getLogger(NativeLibraries.class)
          .debug("Skipping a directory for native libraries: {}", e.toString());
      return Optional.empty();
    }
  }
}
