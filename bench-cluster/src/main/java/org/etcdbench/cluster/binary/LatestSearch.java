package org.etcdbench.cluster.binary;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.etcdbench.core.time.Time;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the newest release that can be obtained. It asks the network at most once a day.
 *
 * @param stamp a file with the version that the last search found, modified at that time
 */
record LatestSearch(
    Sources here, ReleaseSource upstream, DistributionSource packages, Path stamp, Time time) {
  private static final Logger log = LoggerFactory.getLogger(LatestSearch.class);
  private static final Duration MAX_AGE = Duration.ofDays(1);

  /**
   * The newest binary that meets the requirement; empty if there is none.
   *
   * @param reasons gets a line for each source that could not be asked
   */
  Optional<EtcdBinary> find(VersionPrefix wanted, List<String> reasons)
      throws EtcdNotFoundException, InterruptedException {
    Optional<EtcdBinary> local = here.newest(wanted);
    if (local.filter(this::foundRecently).isPresent()) {
      return local;
    }
    Predicate<EtcdVersion> newer =
        version ->
            local.flatMap(one -> EtcdVersion.parse(one.version())).stream()
                .allMatch(known -> version.compareTo(known) > 0);
    try {
      EtcdVersion latest = upstream.latest();
      return remembered(
          newer.test(latest)
              ? Optional.of(upstream.find(new VersionPrefix(latest.toString())))
              : local);
    } catch (UnavailableException e) {
      reasons.add(upstream.name() + ": " + e.reason());
    }
    try {
      return remembered(packages.newest(wanted, newer).or(() -> local))
          .map(found -> limited(found, "upstream's releases"));
    } catch (UnavailableException e) {
      reasons.add(packages.name() + ": " + e.reason());
      return local.map(
          found -> limited(found, "upstream's releases and the distribution's packages"));
    }
  }

  /** The newest binary, if a recent search makes another unnecessary. */
  Optional<EtcdBinary> known(VersionPrefix wanted)
      throws EtcdNotFoundException, InterruptedException {
    return here.newest(wanted).filter(this::foundRecently);
  }

  private static EtcdBinary limited(EtcdBinary found, String unreachable) {
    return new EtcdBinary(
        found.path(),
        found.version(),
        found.origin(),
        "using etcd "
            + found.version()
            + " as the latest version, because "
            + unreachable
            + " could not be reached");
  }

  /** If the last search found a version that is gone or avoided, it says nothing about the rest. */
  private boolean foundRecently(EtcdBinary newest) {
    Duration passed =
        Duration.between(Instant.ofEpochMilli(stamp.toFile().lastModified()), time.now());
    try {
      return !passed.isNegative()
          && passed.compareTo(MAX_AGE) < 0
          && Files.readString(stamp).equals(newest.version());
    } catch (IOException e) {
      return false;
    }
  }

  private Optional<EtcdBinary> remembered(Optional<EtcdBinary> found) {
    try {
      Files.createDirectories(stamp.resolveSibling(""));
      Files.setLastModifiedTime(
          Files.writeString(stamp, found.map(EtcdBinary::version).orElse("")),
          FileTime.from(time.now()));
    } catch (IOException e) {
      log.debug("cannot write {}, so the next start searches again", stamp, e);
    }
    return found;
  }
}
