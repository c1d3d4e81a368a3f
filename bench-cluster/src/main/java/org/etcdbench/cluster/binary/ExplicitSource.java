package org.etcdbench.cluster.binary;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** A binary that the user specified. If it is unusable, there is no fallback. */
final class ExplicitSource implements EtcdSource {
  private final String name;
  private final @Nullable Path path;
  private final VersionProbe probe;

  /**
   * Creates the source for an option or environment variable.
   *
   * @param path null if it is not set
   */
  ExplicitSource(String name, @Nullable Path path, VersionProbe probe) {
    this.name = name;
    this.path = path;
    this.probe = probe;
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public EtcdBinary find(VersionPrefix wanted)
      throws UnavailableException, EtcdNotFoundException, InterruptedException {
    if (path == null) {
      throw new UnavailableException("not set");
    }
    EtcdVersion version = version(path);
    if (!wanted.matches(version)) {
      throw new EtcdNotFoundException(
          said(path)
              + " is etcd "
              + version
              + ", but etcd "
              + wanted.text()
              + " was requested (--etcd-version or etcd.version)");
    }
    return new EtcdBinary(path.toAbsolutePath(), version.toString(), "named by " + name, null);
  }

  private EtcdVersion version(Path file) throws EtcdNotFoundException, InterruptedException {
    try {
      return probe.versionOf(file);
    } catch (UnavailableException e) {
      throw new EtcdNotFoundException(said(file) + " " + e.reason());
    }
  }

  private String said(Path file) {
    return name + ": " + file;
  }
}
