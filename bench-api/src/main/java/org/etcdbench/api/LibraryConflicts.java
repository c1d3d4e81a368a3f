package org.etcdbench.api;

import com.google.common.base.Throwables;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.driver.libraries.Library;
import org.etcdbench.core.driver.libraries.LibraryVersions;

/** Words a conflict between libraries: the versions found, those needed, and the fix. */
record LibraryConflicts(LibraryVersions versions) {
  private static final Pattern OLDER_JETCD = Pattern.compile("0\\.([0-6]\\.\\d+|7\\.[0-6])\\b.*");

  private static final Pattern OLDER_JACKSON = Pattern.compile("2\\.(\\d|1[0-6])\\..*");

  /** Versions that corrupt messages together: https://github.com/grpc/grpc-java/issues/11284. */
  private static final Pattern CORRUPTING_GRPC =
      Pattern.compile("1\\.((5[1-9]|6[0-2])\\.\\d+|63\\.[01]|64\\.0)");

  private static final Pattern NETTY_FROM_4_1_111 =
      Pattern.compile("4\\.(1\\.(11[1-9]|1[2-9]\\d|[2-9]\\d\\d)|2\\.\\d+)\\..*");

  private static final String IMPORT_BOM =
      "org.etcdbench:bench-bom as the first entry of dependencyManagement";

  /** The libraries whose versions {@code bench-bom} sets. */
  private static final List<Library> IN_BOM = List.of(Library.NETTY, Library.EPOLL, Library.GRPC);

  /** Empty unless jetcd is older than every version that is tested. */
  Optional<String> oldJetcd() {
    return first(Library.JETCD, OLDER_JETCD)
        .map(
            old ->
                "etcd-bench needs jetcd 0.7.7 or later, but this project has %s. Upgrade io.etcd:jetcd-core, for example to %s."
                    .formatted(old, LibraryVersions.own(Library.JETCD)));
  }

  /** Empty unless gRPC corrupts messages, which it does too rarely for a trial call to notice. */
  Optional<String> corruptingGrpc() {
    return first(Library.GRPC, CORRUPTING_GRPC)
        .flatMap(
            grpc ->
                first(Library.NETTY, NETTY_FROM_4_1_111)
                    .map(
                        netty ->
                            "this project has gRPC %s, which corrupts messages with its Netty %s; that Netty needs gRPC 1.65.1 or later. Import io.grpc:grpc-bom %s in dependencyManagement."
                                .formatted(grpc, netty, LibraryVersions.own(Library.GRPC))));
  }

  /** Empty unless Jackson lacks the printer settings of the result files. */
  Optional<String> oldJackson() {
    return first(Library.JACKSON, OLDER_JACKSON)
        .map(
            old ->
                "saving a result needs Jackson 2.17 or later, but this project has %s. Import com.fasterxml.jackson:jackson-bom %s in dependencyManagement."
                    .formatted(old, LibraryVersions.own(Library.JACKSON)));
  }

  private Optional<String> first(Library library, Pattern version) {
    return versions.of(library).stream().filter(version.asMatchPredicate()).findFirst();
  }

  /** For an error in jetcd's client, which the default driver does not use. */
  String ofJetcd(Throwable error) {
    boolean onlyOldNetty =
        !versions.of(Library.NETTY).isEmpty()
            && versions.of(Library.NETTY).stream().allMatch(netty -> netty.startsWith("4.1."));
    boolean newVertx = versions.of(Library.VERTX).stream().anyMatch(one -> one.startsWith("5."));
    String conflict =
        onlyOldNetty && newVertx
            ? found(Library.JETCD)
                + " needs Netty 4.2, but this project has "
                + found(Library.NETTY)
                + ". Declare io.etcd:jetcd-core 0.8.5, which works with Netty 4.1, or import "
                + IMPORT_BOM
                + "."
            : mismatch("jetcd's client", error);
    return conflict + " Built-in tests with the default driver need no change.";
  }

  /** For an error in etcd-bench's own code. */
  String of(Throwable error) {
    return mismatch("etcd-bench", error);
  }

  private String mismatch(String subject, Throwable error) {
    List<Library> others = Stream.of(Library.values()).filter(one -> !versions.isOwn(one)).toList();
    String failure =
        subject + " does not work with this project's libraries (" + describe(error) + ").";
    if (others.isEmpty()) {
      return failure
          + " Run mvn dependency:tree -Dverbose to find the library that has this class.";
    }
    Optional<Library> named = others.stream().filter(one -> one.isNamedIn(error)).findFirst();
    List<Library> suspects =
        others.stream()
            .filter(
                one ->
                    named.isEmpty()
                        || named.get() == one
                        || (IN_BOM.contains(named.get()) && IN_BOM.contains(one)))
            .toList();
    return failure
        + " Found: "
        + suspects.stream().map(this::found).collect(Collectors.joining(", "))
        + ". Known to work: "
        + suspects.stream()
            .map(one -> one.title() + " " + LibraryVersions.own(one))
            .collect(Collectors.joining(", "))
        + ". "
        + fix(named);
  }

  private static String describe(Throwable error) {
    return Throwables.getRootCause(error).toString().lines().findFirst().orElse("");
  }

  private static String fix(Optional<Library> named) {
    return switch (named.orElse(Library.NETTY)) {
      case JACKSON ->
          "Import com.fasterxml.jackson:jackson-bom in that version in dependencyManagement.";
      case GUAVA, PROTOBUF -> "Set that version in dependencyManagement.";
      case JETCD, VERTX ->
          "jetcd needs Vert.x 4 up to 0.8.5, and Vert.x 5 after that: declare a matching io.etcd:jetcd-core in this module.";
      case GRPC, NETTY, EPOLL ->
          "All modules of Netty, and of gRPC, need one version: import " + IMPORT_BOM + ".";
    };
  }

  private String found(Library library) {
    List<String> all = versions.of(library);
    return library.title()
        + " "
        + (all.isEmpty() ? "of unknown version" : String.join(" and ", all));
  }
}
