package org.etcdbench.cluster.binary;

import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Finds etcd for other Linux machines: in the cache, then in upstream's release, which is linked
 * statically, then in the distribution's package. These binaries are never run on this machine, so
 * the caller must check their version where they run.
 */
public final class LinuxBinaries {
  private final Map<String, String> environment;
  private final Path cacheDir;
  private final Consumer<String> progress;
  private final URI releases;

  /**
   * Creates a resolver with the standard sources.
   *
   * @param progress receives a line before each download
   */
  public LinuxBinaries(Map<String, String> environment, Consumer<String> progress) {
    this(environment, progress, ReleaseSource.UPSTREAM);
  }

  LinuxBinaries(Map<String, String> environment, Consumer<String> progress, URI releases) {
    this.environment = Map.copyOf(environment);
    this.cacheDir = EtcdBinaries.defaultCacheDir(environment);
    this.progress = progress;
    this.releases = releases;
  }

  /**
   * Finds a binary, and downloads it if necessary.
   *
   * @param version a full version
   * @throws EtcdNotFoundException if no source has it
   */
  public EtcdBinary find(LinuxArch arch, String version)
      throws EtcdNotFoundException, InterruptedException {
    EtcdVersion wanted = EtcdVersion.parse(version).orElseThrow();
    BinaryCache cache =
        new BinaryCache(
            cacheDir,
            "etcd-linux-" + arch.label(),
            file -> {
              if (!arch.runs(file)) {
                throw new UnavailableException("is not an executable for linux/" + arch.label());
              }
              return wanted;
            });
    Path cached = cache.executable(wanted);
    if (arch.runs(cached)) {
      return new EtcdBinary(cached, version, cache.origin(wanted).orElse("from the cache"), null);
    }
    List<String> reasons = new ArrayList<>();
    return sources(arch, cache)
        .first(VersionPrefix.parse(version), reasons)
        .orElseThrow(
            () ->
                new EtcdNotFoundException(
                    "etcd "
                        + version
                        + " for linux/"
                        + arch.label()
                        + " is not available ("
                        + String.join("; ", reasons)
                        + "); copy such a binary to "
                        + cached));
  }

  private Sources sources(LinuxArch arch, BinaryCache cache) {
    Commands commands = new Commands(environment);
    Downloads downloads = new Downloads(new DownloadProxies(environment, System.getProperties()));
    Optional<Platform> platform = Optional.of(new Platform("linux", arch.label()));
    return new Sources(
        List.of(
            new ReleaseSource(releases, platform, commands, downloads, cache, progress),
            new DistributionSource(
                commands,
                new AptMachine(Path.of("/")),
                cache,
                progress,
                Optional.of(arch.debian()))));
  }
}
