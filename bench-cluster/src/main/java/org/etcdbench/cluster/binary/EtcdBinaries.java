package org.etcdbench.cluster.binary;

import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.util.CacheLocation;

/**
 * Finds an etcd binary, in this order: {@code --etcd}, ETCD_BENCH_ETCD, the PATH, the cache, the
 * distribution's package, the upstream release. If no version is specified, every source is tried
 * for the default version first. Thread-safe; processes may share a cache.
 */
public final class EtcdBinaries {
  /** The default etcd version, pinned so that results are comparable across days and machines. */
  public static final String DEFAULT_VERSION = "3.5.16";

  /**
   * The default for tests that compact, because compaction delays requests in 3.5.16 to 3.5.18
   * (etcd#19406). It has the same flags as {@link #DEFAULT_VERSION}, and Debian packages it.
   */
  public static final String COMPACTING_VERSION = "3.5.30";

  private static final Set<KnownRegression> OF_UPGRADES =
      KnownRegression.relevant(/* compacts= */ false);

  private static final String OPTION = "--etcd";

  /** The environment variable that names a binary. */
  public static final String VARIABLE = "ETCD_BENCH_ETCD";

  private final VersionProbe probe;
  private final BinaryCache cache;
  private final EtcdSource variable;
  private final Sources here;
  private final Sources remote;
  private final LatestSearch latest;
  private final Time time;

  private EtcdBinaries(
      VersionProbe probe, BinaryCache cache, EtcdSource variable, LatestSearch latest, Time time) {
    this.probe = probe;
    this.cache = cache;
    this.variable = variable;
    this.here = latest.here();
    this.remote = new Sources(List.of(latest.packages(), latest.upstream()));
    this.latest = latest;
    this.time = time;
  }

  /**
   * Creates a resolver with the standard sources.
   *
   * @param environment supplies ETCD_BENCH_ETCD, PATH and the proxy variables, and is the entire
   *     environment of child processes
   * @param cacheDir stores downloaded binaries; need not exist
   * @param progress receives a line before each slow step, on the resolving thread
   */
  public static EtcdBinaries of(
      Map<String, String> environment, Path cacheDir, Consumer<String> progress) {
    return of(environment, cacheDir, progress, Path.of("/"), ReleaseSource.UPSTREAM, Time.SYSTEM);
  }

  static EtcdBinaries of(
      Map<String, String> environment,
      Path cacheDir,
      Consumer<String> progress,
      Path machineRoot,
      URI releases,
      Time time) {
    Commands commands = new Commands(environment);
    VersionProbe probe = new VersionProbe(commands);
    BinaryCache cache = new BinaryCache(cacheDir, probe);
    Path named = value(environment, VARIABLE).map(Path::of).orElse(null);
    Downloads downloads = new Downloads(new DownloadProxies(environment, System.getProperties()));
    Optional<Platform> platform =
        Platform.of(System.getProperty("os.name"), System.getProperty("os.arch"));
    return new EtcdBinaries(
        probe,
        cache,
        new ExplicitSource(VARIABLE, named, probe),
        new LatestSearch(
            new Sources(
                List.of(new SearchPathSource(commands, probe), new CacheSource(cache, probe))),
            new ReleaseSource(releases, platform, commands, downloads, cache, progress),
            new DistributionSource(commands, new AptMachine(machineRoot), cache, progress),
            cache.root().resolve(".latest"),
            time),
        time);
  }

  /**
   * The cache directory of these environment variables: ETCD_BENCH_CACHE, or etcd-bench in
   * XDG_CACHE_HOME, or .cache/etcd-bench in HOME. A user without a home directory gets a private
   * directory in the temporary directory.
   *
   * @throws java.io.UncheckedIOException if that cannot be created
   */
  public static Path defaultCacheDir(Map<String, String> environment) {
    return new CacheLocation(environment, System.getProperties()).directory();
  }

  private static Optional<String> value(Map<String, String> environment, String name) {
    return Optional.ofNullable(environment.get(name)).filter(Predicate.not(String::isBlank));
  }

  /**
   * Finds a binary and downloads it if necessary, which may take minutes.
   *
   * @throws EtcdNotFoundException if no source has one, or if the path that the user named is wrong
   */
  public EtcdBinary resolve(BinaryRequest request)
      throws EtcdNotFoundException, InterruptedException {
    return resolve(request, /* compacts= */ false);
  }

  /** Like {@link #resolve}, with {@link #COMPACTING_VERSION} as the default. */
  public EtcdBinary resolveForCompaction(BinaryRequest request)
      throws EtcdNotFoundException, InterruptedException {
    return resolve(request, /* compacts= */ true);
  }

  private EtcdBinary resolve(BinaryRequest request, boolean compacts)
      throws EtcdNotFoundException, InterruptedException {
    VersionPrefix wanted = request.wanted();
    List<String> reasons = new ArrayList<>();
    Set<KnownRegression> avoided = KnownRegression.relevant(compacts);
    String byDefault = compacts ? COMPACTING_VERSION : DEFAULT_VERSION;
    Optional<EtcdBinary> found = named(request, reasons);
    if (found.isEmpty()) {
      VersionPrefix fallback = compacts ? VersionPrefix.COMPACTION_FIXED : VersionPrefix.MAINTAINED;
      found =
          wanted.isAny()
              ? defaultSearch(byDefault, fallback.avoiding(avoided)).find(reasons)
              : search(wanted, avoided, reasons);
    }
    return found.orElseThrow(() -> notFound(wanted, byDefault, reasons));
  }

  /** The binary that the user named by its path; empty if there is none. */
  private Optional<EtcdBinary> named(BinaryRequest request, List<String> reasons)
      throws EtcdNotFoundException, InterruptedException {
    VersionPrefix wanted = request.wanted();
    return new Sources(List.of(new ExplicitSource(OPTION, request.explicitPath(), probe), variable))
        .first(wanted.isLatest() ? VersionPrefix.ANY : wanted, reasons);
  }

  /**
   * Like {@link #resolve}, but never uses the network.
   *
   * @param compacts whether {@link #COMPACTING_VERSION} is the default
   * @throws EtcdNotFoundException if the path that the user named is wrong
   */
  public PlannedBinary plan(BinaryRequest request, boolean compacts)
      throws EtcdNotFoundException, InterruptedException {
    Optional<EtcdBinary> named = named(request, new ArrayList<>());
    if (named.isPresent()) {
      return PlannedBinary.of(named.get());
    }
    String byDefault = compacts ? COMPACTING_VERSION : DEFAULT_VERSION;
    VersionPrefix wanted =
        request.wanted().isAny() ? new VersionPrefix(byDefault) : request.wanted();
    return plan(wanted.avoiding(KnownRegression.relevant(compacts)));
  }

  private PlannedBinary plan(VersionPrefix wanted)
      throws EtcdNotFoundException, InterruptedException {
    return new PlannedBinary(
        wanted, wanted.isLatest() ? latest.known(wanted) : here.first(wanted, new ArrayList<>()));
  }

  /** Like {@link #resolveUpgrade}, but never uses the network. */
  public PlannedBinary planUpgrade(String version)
      throws EtcdNotFoundException, InterruptedException {
    VersionPrefix wanted = VersionPrefix.parse(version);
    try {
      return PlannedBinary.of(variable.find(wanted));
    } catch (UnavailableException | EtcdNotFoundException e) {
      return plan(wanted.avoiding(OF_UPGRADES));
    }
  }

  /**
   * Finds the version to upgrade running members to. ETCD_BENCH_ETCD usually names the binary that
   * they started with, so it is skipped if it has another version.
   *
   * @throws EtcdNotFoundException if no source has that version
   */
  public EtcdBinary resolveUpgrade(String version)
      throws EtcdNotFoundException, InterruptedException {
    VersionPrefix wanted = VersionPrefix.parse(version);
    List<String> reasons = new ArrayList<>();
    try {
      return variable.find(wanted);
    } catch (UnavailableException | EtcdNotFoundException e) {
      return search(wanted, OF_UPGRADES, reasons)
          .orElseThrow(() -> notFound(wanted, DEFAULT_VERSION, reasons));
    }
  }

  private EtcdNotFoundException notFound(
      VersionPrefix wanted, String byDefault, List<String> reasons) {
    return new EtcdNotFoundException(
        NotFoundMessage.text(wanted, byDefault, reasons, cache.root(), cache.takesBinaries()));
  }

  /** The commit from which a binary was built; empty if it does not state one. */
  public Optional<String> gitSha(EtcdBinary etcd) throws InterruptedException {
    return probe.gitSha(etcd.path());
  }

  /** Why a binary does not accept these command-line arguments; empty if it does. */
  public Optional<String> rejection(EtcdBinary etcd, List<String> args)
      throws InterruptedException {
    return args.isEmpty() ? Optional.empty() : probe.rejection(etcd.path(), args);
  }

  /**
   * Finds a version without these regressions. A partial version may have no other match, so it
   * gets an affected one as a last resort; {@code latest} never does.
   */
  private Optional<EtcdBinary> search(
      VersionPrefix wanted, Set<KnownRegression> avoided, List<String> reasons)
      throws EtcdNotFoundException, InterruptedException {
    VersionPrefix sound = wanted.avoiding(avoided);
    Optional<EtcdBinary> found =
        wanted.isLatest() ? latest.find(sound, reasons) : hereOrRemote(sound, reasons);
    if (found.isPresent() || wanted.isFull()) {
      return found;
    }
    Optional<EtcdBinary> skipped = here.newest(wanted);
    Optional<KnownRegression> regression =
        skipped.flatMap(one -> EtcdVersion.parse(one.version())).flatMap(KnownRegression::of);
    if (regression.isEmpty()) {
      return Optional.empty();
    }
    EtcdBinary affected = skipped.orElseThrow();
    String problem = "etcd " + affected.version() + " " + regression.get().effect();
    if (wanted.isLatest()) {
      reasons.add(problem + "; to use it anyway, specify --etcd-version " + affected.version());
      return Optional.empty();
    }
    String replacement = regression.get().replacement();
    Optional<EtcdBinary> fixed =
        new Sources(List.of(latest.upstream())).first(new VersionPrefix(replacement), reasons);
    String notice = problem + ", but is used because " + replacement + " could not be fetched";
    return fixed.or(
        () ->
            Optional.of(
                new EtcdBinary(affected.path(), affected.version(), affected.origin(), notice)));
  }

  private Optional<EtcdBinary> hereOrRemote(VersionPrefix wanted, List<String> reasons)
      throws EtcdNotFoundException, InterruptedException {
    Optional<EtcdBinary> found = here.first(wanted, reasons);
    return found.isPresent() ? found : remote.first(wanted, reasons);
  }

  private DefaultSearch defaultSearch(String version, VersionPrefix fallback) {
    return new DefaultSearch(
        new VersionPrefix(version),
        fallback,
        here,
        remote,
        new FailedFetch(cache.root(), version, time));
  }
}
