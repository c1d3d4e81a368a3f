package org.etcdbench.cli.options;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.runner.LocalEtcd;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options for the etcd binary and data directory of managed members. */
@Heading(Heading.Group.MANAGED)
public final class EtcdOptions {
  private static final String COMMA = ",";

  @Option(
      names = "--etcd",
      paramLabel = "PATH",
      description =
          "Path of the etcd binary for local members. run and disturb accept several paths (A,B), alternate between them and compare them with the first.")
  private @Nullable Path etcd;

  @Option(
      names = "--etcd-version",
      paramLabel = "VERSION",
      description =
          "Version of etcd, such as 3.5, 3.5.16 or latest. It is downloaded if necessary. run and disturb accept several versions (3.4.23,3.5.16), alternate between them and compare them with the first.")
  private @Nullable String etcdVersion;

  @Option(
      names = "--work-dir",
      paramLabel = "DIR",
      description =
          "Directory for the data of managed members; with --hosts, an existing directory on each host. Set it to benchmark another disk. Default: below ~/.cache/etcd-bench.")
  private @Nullable Path workDir;

  public boolean given() {
    return binaryGiven() || workDir != null;
  }

  /** Whether {@code --etcd} or {@code --etcd-version} was given. */
  public boolean binaryGiven() {
    return etcd != null || etcdVersion != null;
  }

  public Optional<Path> etcd() {
    return Optional.ofNullable(etcd);
  }

  public Optional<String> etcdVersion() {
    // accept release tags such as v3.5.16
    return Optional.ofNullable(etcdVersion).map(version -> version.strip().replaceFirst("^v", ""));
  }

  public Optional<Path> workDir() {
    return Optional.ofNullable(workDir);
  }

  /** Returns the selected etcd, and rejects a list of binaries or versions. */
  public LocalEtcd local() {
    if (each().size() > 1) {
      throw new UsageException(
          "only run and disturb accept several values for --etcd or --etcd-version");
    }
    return new LocalEtcd(etcd, etcdVersion().orElse(null), workDir);
  }

  /** Splits a list of binaries or versions into one set of options for each. */
  public List<EtcdOptions> each() {
    List<EtcdOptions> each = new ArrayList<>();
    paths().forEach(path -> each.add(with(path, etcdVersion)));
    if (each.size() > 1) {
      return each;
    }
    List<String> versions =
        etcdVersion == null ? List.of() : Arrays.asList(etcdVersion.split(COMMA, -1));
    return versions.size() > 1
        ? versions.stream().map(version -> with(etcd, version.strip())).toList()
        : List.of(this);
  }

  /** Splits {@code --etcd} at commas, unless the whole value is an existing path. */
  private List<Path> paths() {
    if (etcd == null) {
      return List.of();
    }
    return Files.exists(etcd)
        ? List.of(etcd)
        : Arrays.stream(etcd.toString().split(COMMA, -1)).map(Path::of).toList();
  }

  private EtcdOptions with(@Nullable Path path, @Nullable String version) {
    EtcdOptions one = new EtcdOptions();
    one.etcd = path;
    one.etcdVersion = version;
    one.workDir = workDir;
    return one;
  }

  /** Returns the version or path as a short label; empty if neither was given. */
  public String label() {
    return etcdVersion != null ? etcdVersion : etcd == null ? "" : etcd.toString();
  }
}
