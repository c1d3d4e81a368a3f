package org.etcdbench.core.result;

import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Where a result's members ran, and how they were secured.
 *
 * @param tls whether clients connected with TLS
 * @param auth whether managed members required a user; false for existing members
 * @param clientCertificate true if clients had a certificate for TLS connections to existing
 *     members; otherwise null. Managed members with TLS always require one
 */
public record ClusterKind(
    Site site, boolean tls, boolean auth, @Nullable Boolean clientCertificate) {

  /** Where members run. */
  public enum Site {
    /** Processes on the generator's machine. */
    LOCAL,
    /** Containers on the generator's machine. */
    DOCKER,
    /** A cluster that was already running. */
    EXISTING,
    /** The loopback driver uses no members. */
    NONE,
    /** Processes on the user's hosts, started over SSH. */
    SSH
  }

  /** Whether the members were started for the run. */
  public boolean managed() {
    return site == Site.LOCAL || site == Site.DOCKER || site == Site.SSH;
  }

  /** Returns the value used in fingerprints, such as {@code local with TLS}. */
  String label() {
    return site.name().toLowerCase(Locale.ROOT)
        + (tls ? " with TLS" : "")
        + (auth ? " with users" : "");
  }

  /** Results without a {@code clusterKind} have only a description, in these fixed forms. */
  static Optional<ClusterKind> ofStoredDescription(String description) {
    boolean local = description.startsWith("local");
    if (local || description.startsWith("containers of ")) {
      return Optional.of(
          new ClusterKind(
              local ? Site.LOCAL : Site.DOCKER,
              description.contains("TLS"),
              description.contains("users and passwords"),
              null));
    }
    if (description.startsWith("existing members at ")) {
      return Optional.of(
          new ClusterKind(Site.EXISTING, description.contains("https://"), false, null));
    }
    return Optional.of(new ClusterKind(Site.NONE, false, false, null))
        .filter(none -> description.startsWith("no members"));
  }
}
