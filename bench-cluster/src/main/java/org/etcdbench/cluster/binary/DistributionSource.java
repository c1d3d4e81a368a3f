package org.etcdbench.cluster.binary;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Unpacks Debian's or Ubuntu's {@code etcd-server} package into the cache, without root,
 * installation or a service. Searches other Debian releases if this one lacks the version.
 */
final class DistributionSource implements EtcdSource {
  private static final String PACKAGE = "etcd-server";
  private static final Duration UNPACK_LIMIT = Duration.ofMinutes(2);

  private final Commands commands;
  private final AptMachine machine;
  private final BinaryCache cache;
  private final Consumer<String> progress;
  private final Optional<String> architecture;

  DistributionSource(
      Commands commands, AptMachine machine, BinaryCache cache, Consumer<String> progress) {
    this(commands, machine, cache, progress, Optional.empty());
  }

  /**
   * Packages for any architecture.
   *
   * @param architecture as Debian names it; empty for that of this machine
   */
  DistributionSource(
      Commands commands,
      AptMachine machine,
      BinaryCache cache,
      Consumer<String> progress,
      Optional<String> architecture) {
    this.commands = commands;
    this.machine = machine;
    this.cache = cache;
    this.progress = progress;
    this.architecture = architecture;
  }

  @Override
  public String name() {
    return "the distribution's package " + PACKAGE;
  }

  @Override
  public EtcdBinary find(VersionPrefix wanted) throws UnavailableException, InterruptedException {
    return search(wanted, Search::run);
  }

  /** Fetches the newest match in any release; empty if the predicate rejects its version. */
  Optional<EtcdBinary> newest(VersionPrefix wanted, Predicate<EtcdVersion> worthFetching)
      throws UnavailableException, InterruptedException {
    return search(wanted, search -> search.newest(worthFetching));
  }

  private interface Query<T> {
    T of(Search search) throws IOException, UnavailableException, InterruptedException;
  }

  /** A package version, and the lists that have it. */
  private record Offer(
      AptView view, String packageVersion, EtcdVersion version, String ofRelease) {}

  private <T> T search(VersionPrefix wanted, Query<T> query)
      throws UnavailableException, InterruptedException {
    for (String program : List.of("apt-get", "apt-cache", "dpkg-deb")) {
      commands.require(program);
    }
    try (Scratch scratch = Scratch.temporary()) {
      AptView own = AptView.machine(commands, scratch.path());
      return query.of(new Search(architecture.map(own::forArchitecture).orElse(own), wanted));
    } catch (IOException e) {
      throw new UnavailableException("cannot be read or saved: " + e, e);
    }
  }

  /** One search through the releases, which records why each had no match. */
  private final class Search {
    private final AptView own;
    private final VersionPrefix wanted;
    private final List<String> reasons = new ArrayList<>();

    Search(AptView own, VersionPrefix wanted) {
      this.own = own;
      this.wanted = wanted;
    }

    EtcdBinary run() throws IOException, UnavailableException, InterruptedException {
      Optional<EtcdBinary> found = fromOwnRelease();
      if (found.isEmpty() && !wanted.isAny()) {
        found = fromOtherReleases();
      }
      return found.orElseThrow(() -> new UnavailableException(String.join("; ", reasons)));
    }

    Optional<EtcdBinary> newest(Predicate<EtcdVersion> worthFetching)
        throws IOException, UnavailableException, InterruptedException {
      progress.accept("looking for the newest package " + PACKAGE);
      List<Offer> offers = new ArrayList<>(offers(own.withPrivateLists("own"), ""));
      for (String release : machine.otherReleases()) {
        offers.addAll(
            offers(
                own.withSources(release, machine.sourcesFor(release)), " from Debian " + release));
      }
      Offer best =
          offers.stream()
              .max(Comparator.comparing(Offer::version))
              .orElseThrow(
                  () ->
                      new UnavailableException(
                          "no release lists "
                              + PACKAGE
                              + reasons.stream().map("; "::concat).collect(Collectors.joining())));
      return worthFetching.test(best.version())
          ? Optional.of(install(best.view(), best.packageVersion(), best.ofRelease()))
          : Optional.empty();
    }

    private List<Offer> offers(AptView view, String ofRelease)
        throws IOException, UnavailableException, InterruptedException {
      try {
        view.update();
      } catch (UnavailableException e) {
        reasons.add(e.reason());
      }
      return view.versions(PACKAGE).stream()
          .flatMap(
              one ->
                  EtcdVersion.ofPackage(one)
                      .filter(wanted::matches)
                      .map(version -> new Offer(view, one, version, ofRelease))
                      .stream())
          .toList();
    }

    private Optional<EtcdBinary> fromOwnRelease() throws IOException, InterruptedException {
      progress.accept("looking for the package " + PACKAGE + " in this machine's package lists");
      try {
        return take(own, "this machine's release", "");
      } catch (UnavailableException e) {
        reasons.add(e.reason());
      }
      progress.accept("fetching package lists from this machine's sources");
      return fresh(own.withPrivateLists("own"), "this machine's release", "");
    }

    private Optional<EtcdBinary> fromOtherReleases() throws IOException, InterruptedException {
      for (String release : machine.otherReleases()) {
        progress.accept("fetching package lists for Debian " + release);
        Optional<EtcdBinary> found = fresh(release);
        if (found.isPresent()) {
          return found;
        }
      }
      return Optional.empty();
    }

    private Optional<EtcdBinary> fresh(String release) throws IOException, InterruptedException {
      try {
        AptView view = own.withSources(release, machine.sourcesFor(release));
        return fresh(view, release, " from Debian " + release);
      } catch (UnavailableException e) {
        reasons.add(release + ": " + e.reason());
        return Optional.empty();
      }
    }

    private Optional<EtcdBinary> fresh(AptView view, String name, String ofRelease)
        throws IOException, InterruptedException {
      try {
        // one broken source fails the update, but the other lists may still be usable
        if (!updated(view, name) && view.versions(PACKAGE).isEmpty()) {
          return Optional.empty();
        }
        return take(view, name, ofRelease);
      } catch (UnavailableException e) {
        reasons.add(e.reason());
        return Optional.empty();
      }
    }

    private boolean updated(AptView view, String name) throws InterruptedException {
      try {
        view.update();
        return true;
      } catch (UnavailableException e) {
        reasons.add(name + ": " + e.reason());
        return false;
      }
    }

    /** Returns empty if the package exists only in other versions. */
    private Optional<EtcdBinary> take(AptView view, String name, String ofRelease)
        throws IOException, UnavailableException, InterruptedException {
      List<String> offered = view.versions(PACKAGE);
      if (offered.isEmpty()) {
        throw new UnavailableException(name + " does not list " + PACKAGE);
      }
      Optional<String> version =
          offered.stream()
              .filter(v -> EtcdVersion.ofPackage(v).filter(wanted::matches).isPresent())
              .findFirst();
      if (version.isEmpty()) {
        reasons.add(name + " has " + String.join(", ", offered));
        return Optional.empty();
      }
      return Optional.of(install(view, version.get(), ofRelease));
    }

    private EtcdBinary install(AptView view, String version, String ofRelease)
        throws IOException, UnavailableException, InterruptedException {
      progress.accept("downloading " + PACKAGE + " " + version + ofRelease);
      Path file = view.download(PACKAGE, version);
      Path dpkg = commands.require("dpkg-deb");
      String origin =
          "unpacked from the distribution's package " + PACKAGE + " " + version + ofRelease;
      return cache.install(
          origin,
          wanted,
          directory -> {
            List<String> command =
                List.of(dpkg.toString(), "-x", file.toString(), directory.toString());
            commands.run(UNPACK_LIMIT, directory, command);
            return directory.resolve("usr/bin/etcd");
          });
    }
  }
}
