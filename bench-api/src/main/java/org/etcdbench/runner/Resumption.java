package org.etcdbench.runner;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.etcdbench.core.plan.EtcdSecurity;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.profile.ProfileOverride;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ClusterKind;
import org.etcdbench.core.result.DroppedRun;
import org.etcdbench.core.result.ResumeLimits;
import org.etcdbench.core.result.ResumedStop;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.store.LatestLink;
import org.etcdbench.core.run.benchmark.PlannedRuns.ExtraRuns;
import org.etcdbench.core.scenario.setting.Settings;
import org.etcdbench.core.verdict.RunEnding;
import org.etcdbench.report.compare.ResumedStops;
import org.jspecify.annotations.Nullable;

/**
 * A stored result that is to be continued. It is only read: its runs are copied to a new result, so
 * no failure can damage it.
 */
public final class Resumption {

  private final Path directory;
  private final BenchResult stored;

  Resumption(Path directory, BenchResult stored) {
    this.directory = directory;
    this.stored = stored;
  }

  /**
   * Reads a result.
   *
   * @param path its directory, its {@code run.json}, or the link {@code latest}
   * @throws RunRefusedException if it cannot be read or continued
   */
  public static Resumption of(Path path) {
    Path directory = Files.isDirectory(path) ? path : path.resolveSibling("");
    try {
      // another run may move the link meanwhile
      Path fixed =
          LatestLink.is(directory)
              ? directory.resolveSibling(Files.readSymbolicLink(directory))
              : directory;
      Resumption resumption =
          new Resumption(
              fixed,
              ResultFiles.load(
                  Files.isDirectory(path) ? fixed : fixed.resolve(path.getFileName())));
      // the other side of a pair would count as a newer run
      Optional<String> stale =
          resumption.stored.variant().isPresent()
              ? Optional.empty()
              : StaleLatest.obstacleToResuming(path, resumption.stored);
      if (stale.isPresent()) {
        throw resumption.refusal(stale.get());
      }
      Optional<String> obstacle = ResumeLimits.obstacle(resumption.stored);
      if (obstacle.isPresent()) {
        throw resumption.refusal(obstacle.get() + "; repeat the original command instead");
      }
      return resumption;
    } catch (IOException e) {
      throw RunRefusedException.because(e);
    }
  }

  /** The stored profile text, without overrides. The runner adds the stored ones. */
  public RunProfile profile() {
    return new RunProfile(
        stored.profile().name() + ".yaml", stored.profile().text(), List.of(), Set.of());
  }

  /** The folder that contains the result. */
  public Path folder() {
    return directory.resolve("..").normalize();
  }

  Path directory() {
    return directory;
  }

  BenchResult stored() {
    return stored;
  }

  RunRefusedException refusal(String reason) {
    return new RunRefusedException("cannot resume " + stored.id() + ": " + reason);
  }

  /** An unfinished result keeps its goal unless the request says when to stop. */
  Experiment complete(Experiment asked, RunProfile profile) {
    boolean inherits =
        asked.goal().isEmpty()
            && !profile.sets(Settings.RUNS)
            && stored.status() != BenchResult.Status.COMPLETE;
    return inherits ? new Experiment.Run(stored.profile().runGoal(), asked.resumed()) : asked;
  }

  /** Adds the stored overrides, security and etcd version to a request. */
  RunOptions complete(RunOptions asked) {
    return asked.with(
        withStoredOverrides(asked.profile()),
        site(asked.site()),
        asked.results().or(() -> Optional.of(folder())));
  }

  RunProfile withStoredOverrides(RunProfile asked) {
    List<String> askedKeys = asked.overrides().stream().map(ProfileOverride::key).toList();
    List<ProfileOverride> kept =
        stored.profile().overrides().stream()
            .map(text -> RunRefusedException.checked(() -> ProfileOverride.parse(text)))
            .filter(override -> !askedKeys.contains(override.key()))
            .toList();
    Set<String> implied = new HashSet<>(asked.impliedKeys());
    kept.forEach(override -> implied.add(override.key()));
    return new RunProfile(
        asked.fileName(),
        asked.text(),
        Stream.concat(kept.stream(), asked.overrides().stream()).toList(),
        implied);
  }

  private Site site(Site asked) {
    ClusterKind kind =
        stored
            .environment()
            .kindOfCluster()
            .orElseThrow(() -> refusal("it does not record where its members ran"));
    // a run with the loopback driver has no members, but is requested for local ones
    ClusterKind.Site needed =
        kind.site() == ClusterKind.Site.NONE ? ClusterKind.Site.LOCAL : kind.site();
    if (asked.kind() != needed) {
      String measured = "it was measured on " + stored.environment().cluster();
      throw refusal(
          switch (needed) {
            case EXISTING -> measured + "; add --endpoints and the same access options";
            case DOCKER -> "its members ran in containers; add --cluster docker";
            case SSH -> measured + "; add --hosts";
            case LOCAL, NONE ->
                "it was measured on local members; remove --endpoints, --hosts or --cluster docker";
          });
    }
    EtcdSecurity given = asked.security();
    return asked.with(
        this::etcd, new EtcdSecurity(kind.tls() || given.tls(), kind.auth() || given.auth()));
  }

  private LocalEtcd etcd(LocalEtcd asked) {
    String version = stored.environment().etcdVersion();
    return asked.binary() != null || asked.version() != null || version.isEmpty()
        ? asked
        : new LocalEtcd(null, version, asked.workDir());
  }

  /**
   * How many repetitions, counted from the first, ran every test without an interruption or a lost
   * host.
   */
  int finishedRuns(Plan plan) {
    int finished = 0;
    while (isFinished(plan, finished + 1)) {
      finished++;
    }
    return finished;
  }

  /**
   * The protective stops that the new result must keep: those that the stored one inherited, and
   * its own.
   */
  List<ResumedStop> stops(int keptRuns) {
    return Stream.concat(
            stored.profile().stops().stream(), ResumedStops.latest(stored, keptRuns).stream())
        .toList();
  }

  /** The runs that the new result does not contain, including those of earlier resumptions. */
  List<DroppedRun> dropped(int keptRuns) {
    return new DroppedRuns(stored, keptRuns).all();
  }

  private boolean isFinished(Plan plan, int repetition) {
    boolean onlyExtraRuns =
        plan.isOnlyForHeadline(repetition)
            && stored
                .environment()
                .sharesOfMembers()
                .map(ExtraRuns::beside)
                .equals(Optional.of(ExtraRuns.REPLACING));
    return stored.scenarios().stream()
        .filter(row -> has(row, repetition) || (onlyExtraRuns && has(row.onOneCpu(), repetition)))
        .map(ScenarioResult::scenario)
        .toList()
        .containsAll(plan.scenariosOf(repetition));
  }

  private static boolean has(@Nullable ScenarioResult row, int repetition) {
    return row != null
        && row.runs().stream()
            .anyMatch(run -> run.run() == repetition && !new RunEnding(run).cutShort());
  }
}
