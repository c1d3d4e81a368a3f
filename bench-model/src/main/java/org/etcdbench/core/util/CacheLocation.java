package org.etcdbench.core.util;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Predicate;

/**
 * Where etcd-bench keeps its cache.
 *
 * @param properties Java's system properties
 */
public record CacheLocation(Map<String, String> environment, Properties properties) {
  /** The environment variable that names the cache. */
  public static final String VARIABLE = "ETCD_BENCH_CACHE";

  private static final String NAME = "etcd-bench";

  /**
   * Returns the cache directory, which need not exist. A user without a home directory gets a
   * private one in the temporary directory.
   *
   * @throws NoCacheException if that cannot be created
   */
  public Path directory() {
    Optional<Path> named =
        variable(VARIABLE)
            // the XDG Base Directory Specification requires ignoring relative paths
            .or(() -> variable("XDG_CACHE_HOME").filter(Path::isAbsolute).map(CacheLocation::in))
            .or(() -> home().map(home -> in(home.resolve(".cache"))));
    if (named.isPresent()) {
      return named.get();
    }
    Path temporary = Path.of(properties.getProperty("java.io.tmpdir"));
    try {
      return Directories.privateIn(temporary, NAME + "-cache");
    } catch (IOException e) {
      throw new NoCacheException(
          "this user has no home directory for the cache, and "
              + temporary
              + " cannot be used instead ("
              + e.getMessage()
              + "); set "
              + VARIABLE
              + " to a writable directory",
          e);
    }
  }

  private static Path in(Path userCache) {
    return userCache.resolve(NAME);
  }

  /** Without a passwd entry, Java reports the home directory as {@code ?}. */
  private Optional<Path> home() {
    return variable("HOME")
        .or(
            () ->
                Optional.of(Path.of(properties.getProperty("user.home", "")))
                    .filter(Path::isAbsolute));
  }

  private Optional<Path> variable(String name) {
    return Optional.ofNullable(environment.get(name))
        .filter(Predicate.not(String::isBlank))
        .map(Path::of);
  }
}
