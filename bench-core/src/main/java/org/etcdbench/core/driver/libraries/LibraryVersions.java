package org.etcdbench.core.driver.libraries;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The versions of the libraries on the class path. They are read from the names of the jars,
 * because jetcd's jars state no version, and a jar that merges others states the application's.
 */
public final class LibraryVersions {
  /** The versions that etcd-bench's own class loader finds. */
  public static final LibraryVersions LOADED =
      new LibraryVersions(
          file ->
              Optional.ofNullable(LibraryVersions.class.getClassLoader().getResource(file))
                  .map(URL::toString));

  /** The innermost jar of a URL, if it is one of the libraries' own rather than a merged one. */
  private static final Pattern JAR =
      Pattern.compile(
          "[/.](?:jetcd-(?:core|grpc)|grpc-(?:api|core|netty|protobuf|stub)|vertx-core|guava"
              + "|netty-(?:all|buffer|codec|common|handler|transport)[a-z2-]*?|protobuf-java"
              + "|jackson-(?:core|databind|dataformat-yaml|datatype-jsr310))"
              + "-(?<version>\\d+\\.\\d+[\\w.-]*)\\.jar!/[^!]*$");

  private static final Properties BUILT_WITH = builtWith();

  private final Function<String, Optional<String>> urls;
  private final Map<Library, List<String>> found = new ConcurrentHashMap<>();

  /** Finds the URL of a class file with this function. */
  public LibraryVersions(Function<String, Optional<String>> urls) {
    this.urls = urls;
  }

  private static Properties builtWith() {
    Properties properties = new Properties();
    try (InputStream in =
        Objects.requireNonNull(
            LibraryVersions.class.getResourceAsStream("versions.properties"),
            "versions.properties is missing")) {
      properties.load(in);
      return properties;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The version that etcd-bench was built with. */
  public static String own(Library library) {
    return BUILT_WITH.getProperty(library.rootPackage());
  }

  /** The distinct versions of a library's jars; empty if no jar's name has one. */
  public List<String> of(Library library) {
    return found.computeIfAbsent(
        library,
        unused ->
            library.classFiles().stream()
                .flatMap(file -> urls.apply(file).stream())
                .map(JAR::matcher)
                .filter(Matcher::find)
                .map(jar -> jar.group("version"))
                .distinct()
                .toList());
  }

  /**
   * Whether all jars that the project has of a library are of the version that etcd-bench was built
   * with.
   */
  public boolean isOwn(Library library) {
    boolean leftOut =
        library == Library.EPOLL
            && library.classFiles().stream().map(urls).allMatch(Optional::isEmpty);
    return leftOut || of(library).equals(List.of(own(library)));
  }

  /**
   * Puts the name before each version, as in {@code netty 4.2.15.Final and netty 4.1.133.Final}.
   */
  public String describe(Library library, String name) {
    List<String> versions = of(library);
    return versions.isEmpty()
        ? name + " of unknown version"
        : name + " " + String.join(" and " + name + " ", versions);
  }
}
