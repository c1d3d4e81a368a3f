package org.etcdbench.runner;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.binary.BinaryRequest;
import org.etcdbench.cluster.binary.EtcdBinaries;
import org.etcdbench.cluster.binary.EtcdBinary;
import org.etcdbench.cluster.binary.EtcdNotFoundException;
import org.etcdbench.cluster.binary.PlannedBinary;
import org.jspecify.annotations.Nullable;

/**
 * The etcd that local members run, and where they store their data.
 *
 * @param binary null to search for one
 * @param version the required version; null for the profile's
 * @param workDir null for a directory in the cache
 */
public record LocalEtcd(@Nullable Path binary, @Nullable String version, @Nullable Path workDir) {

  /** Uses the profile's version and the default locations. */
  public static final LocalEtcd ANY = new LocalEtcd(null, null, null);

  /**
   * Finds the binary, and downloads it if necessary.
   *
   * @param otherwise the version to use if this names none; empty for the default version
   * @throws RunRefusedException if the path or version is wrong
   * @throws ClusterException if no source has it
   */
  public EtcdBinary find(
      String otherwise, Map<String, String> environment, Consumer<String> progress)
      throws ClusterException, InterruptedException {
    return find(otherwise, /* compacts= */ false, environment, progress);
  }

  /** Finds the binary; members that compact have another default version. */
  public EtcdBinary find(
      String otherwise,
      boolean compacts,
      Map<String, String> environment,
      Consumer<String> progress)
      throws ClusterException, InterruptedException {
    try {
      EtcdBinaries binaries = binaries(environment, progress);
      BinaryRequest request = new BinaryRequest(binary, version == null ? otherwise : version);
      return announced(
          compacts ? binaries.resolveForCompaction(request) : binaries.resolve(request), progress);
    } catch (EtcdNotFoundException e) {
      if (binary != null) {
        throw RunRefusedException.because(e);
      }
      throw new ClusterException(String.valueOf(e.getMessage()), e);
    } catch (IllegalArgumentException e) {
      throw RunRefusedException.because(e);
    }
  }

  /** Like {@link #find}, but fetches and announces nothing. */
  PlannedBinary plan(String otherwise, boolean compacts, Map<String, String> environment)
      throws InterruptedException {
    try {
      return binaries(environment, line -> {})
          .plan(new BinaryRequest(binary, version == null ? otherwise : version), compacts);
    } catch (EtcdNotFoundException | IllegalArgumentException e) {
      throw RunRefusedException.because(e);
    }
  }

  /** Like {@link #upgradeTarget}, but fetches and announces nothing. */
  static PlannedBinary planUpgrade(String version, Map<String, String> environment)
      throws InterruptedException {
    try {
      return binaries(environment, line -> {}).planUpgrade(version);
    } catch (EtcdNotFoundException | IllegalArgumentException e) {
      throw RunRefusedException.because(e);
    }
  }

  /** Finds the binary for an {@code upgrade} event, whatever binary the members start with. */
  static EtcdBinary upgradeTarget(
      String version, Map<String, String> environment, Consumer<String> progress)
      throws ClusterException, InterruptedException {
    try {
      return announced(binaries(environment, progress).resolveUpgrade(version), progress);
    } catch (EtcdNotFoundException e) {
      throw new ClusterException(String.valueOf(e.getMessage()), e);
    } catch (IllegalArgumentException e) {
      throw RunRefusedException.because(e);
    }
  }

  static EtcdBinaries binaries(Map<String, String> environment, Consumer<String> progress) {
    return EtcdBinaries.of(environment, EtcdBinaries.defaultCacheDir(environment), progress);
  }

  private static EtcdBinary announced(EtcdBinary etcd, Consumer<String> progress) {
    Optional.ofNullable(etcd.notice()).ifPresent(progress);
    progress.accept("etcd " + etcd.version() + ", " + etcd.origin() + ": " + etcd.path());
    return etcd;
  }

  /** The directory under which members store their data. */
  public Path workRoot(Map<String, String> environment) {
    return workDir != null ? workDir : EtcdBinaries.defaultCacheDir(environment).resolve("work");
  }

  /** Whether the user named a file, so that no other build of its version may replace it. */
  public boolean chosenByPath(Map<String, String> environment) {
    return binary != null || !environment.getOrDefault(EtcdBinaries.VARIABLE, "").isBlank();
  }

  /** The checksum of the binary that was found; empty if the user named its file. */
  public Optional<String> chosenBuild(EtcdBinary found, Map<String, String> environment) {
    return chosenByPath(environment) ? Optional.empty() : build(found);
  }

  /** The checksum of a binary, as results record it. */
  static Optional<String> build(EtcdBinary etcd) {
    return etcd.sha256().map("sha256:"::concat);
  }
}
