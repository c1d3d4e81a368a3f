package org.etcdbench.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.etcdbench.cluster.binary.BinaryRequest;
import org.etcdbench.cluster.binary.EtcdBinaries;
import org.etcdbench.cluster.binary.EtcdBinary;
import org.etcdbench.cluster.binary.EtcdNotFoundException;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.cluster.local.LocalSecurity;
import org.etcdbench.cluster.local.LocalSettings;
import org.etcdbench.core.scenario.CpuShare;
import org.etcdbench.core.scenario.MemberMachine;
import org.etcdbench.core.scenario.Pairing;
import org.etcdbench.core.scenario.PeerDelay;
import org.etcdbench.core.scenario.WhatIf;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.RecordBuilder;
import org.etcdbench.testing.tier.Components;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDirFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Provides etcd binaries, resolved once per JVM, and work directories for tests. */
public final class EtcdForTests {
  private static final Logger log = LoggerFactory.getLogger(EtcdForTests.class);
  private static final Map<String, EtcdBinary> FOUND = new HashMap<>();

  /**
   * Later patches need the root role for status requests, so tests must not depend on the cache.
   */
  private static final Map<String, String> PATCHES = Map.of("3.4", "3.4.23", "3.5", "3.5.16");

  private EtcdForTests() {}

  /** Returns the default etcd or any fallback; fails if there is none. */
  public static EtcdBinary any() throws EtcdNotFoundException, InterruptedException {
    return find("");
  }

  /**
   * An etcd of this version ({@code 3.5}); a missing one fails the test in CI and skips it
   * elsewhere.
   */
  public static EtcdBinary version(String version) throws InterruptedException {
    try {
      return find(version);
    } catch (EtcdNotFoundException e) {
      throw Components.missing("etcd " + version + " is not available: " + e.getMessage());
    }
  }

  private static synchronized EtcdBinary find(String version)
      throws EtcdNotFoundException, InterruptedException {
    EtcdBinary known = FOUND.get(version);
    if (known != null) {
      return known;
    }
    Map<String, String> environment = System.getenv();
    // one test process downloads it, and the others then find it in the cache
    try (FileChannel lock =
        FileChannel.open(
            Path.of("target", "etcd.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      lock.lock();
      EtcdBinary found =
          EtcdBinaries.of(environment, EtcdBinaries.defaultCacheDir(environment), log::info)
              .resolve(new BinaryRequest(null, PATCHES.getOrDefault(version, version)));
      FOUND.put(version, found);
      return found;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Creates temporary directories beside the work roots, so that they are on a real disk. */
  public static final class TempDirs implements TempDirFactory {
    @Override
    public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext context)
        throws IOException {
      return Files.createTempDirectory(Files.createDirectories(workRoot("temp")), "it-");
    }
  }

  /** Returns a test's work root. Concurrent tests must use different names. */
  public static Path workRoot(String name) {
    return Path.of("target", "its", name).toAbsolutePath();
  }

  /**
   * Returns settings for members that do not sync, because a disk that stalls for a second causes
   * an election. Their data survives a killed process. They report no WAL syncs in their metrics.
   */
  public static LocalSettings settings(EtcdBinary etcd, Path workRoot, String... etcdArgs) {
    List<String> args = new ArrayList<>(List.of("--unsafe-no-fsync"));
    args.addAll(List.of(etcdArgs));
    return syncing(etcd, workRoot, args.toArray(String[]::new));
  }

  /** Returns settings for members that sync, for tests of disks and their metrics. */
  public static LocalSettings syncing(EtcdBinary etcd, Path workRoot, String... etcdArgs) {
    return plain(
        etcd.path(),
        "etcd " + etcd.version() + ", " + etcd.origin(),
        List.of(etcdArgs),
        workRoot,
        workRoot("logs-of-" + workRoot.getFileName()).resolve("failed"));
  }

  /** Returns settings for plain members that share the machine. */
  public static LocalSettings plain(
      Path etcd, String origin, List<String> args, Path workRoot, Path failedLogs) {
    return new LocalSettings(
        etcd, origin, args, workRoot, failedLogs, null, MemberMachine.SHARED, Map.of());
  }

  /** Returns settings for secured members, with a low bcrypt cost for fast logins. */
  public static LocalSettings secured(
      EtcdBinary etcd, Path workRoot, LocalSecurity security, String... etcdArgs) {
    List<String> args = new ArrayList<>(List.of("--bcrypt-cost=4"));
    args.addAll(List.of(etcdArgs));
    LocalSettings open = settings(etcd, workRoot, args.toArray(String[]::new));
    return RecordBuilder.copyOf(open)
        .with(LocalSettings::workRoot, workRoot)
        .with(LocalSettings::security, security)
        .build();
  }

  /** Returns a copy of the settings with a peer delay. */
  public static LocalSettings apart(LocalSettings near, PeerDelay delay) {
    return RecordBuilder.copyOf(near)
        .with(
            LocalSettings::machine,
            new MemberMachine(CpuShare.Rule.SHARED, delay, Pairing.SIMULTANEOUS, WhatIf.NONE))
        .build();
  }

  /** Returns a provider that uses any available etcd and the named work root. */
  public static LocalClusters clusters(String name)
      throws EtcdNotFoundException, ClusterException, InterruptedException {
    return LocalClusters.prepare(settings(any(), workRoot(name)), Time.SYSTEM);
  }
}
