package org.etcdbench.diagnose.evidence;

import com.google.common.io.ByteStreams;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.operate.Operator;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.util.Units;
import org.etcdbench.diagnose.fault.HealthyCluster;
import org.etcdbench.diagnose.log.result.LogAnalysis;
import org.etcdbench.diagnose.prometheus.HistoryQueries;
import org.etcdbench.diagnose.prometheus.LabelSelector;
import org.etcdbench.diagnose.prometheus.Prometheus;
import org.etcdbench.diagnose.rules.ClusterDiagnosis;
import org.etcdbench.diagnose.rules.Conclusions;
import org.etcdbench.diagnose.rules.EvidenceException;
import org.etcdbench.diagnose.rules.History;
import org.etcdbench.diagnose.rules.HistoryRules;
import org.etcdbench.diagnose.rules.MemberSpeeds;
import org.etcdbench.diagnose.rules.MetricRules;
import org.etcdbench.diagnose.rules.MetricsDump;
import org.etcdbench.diagnose.rules.Problem;
import org.etcdbench.diagnose.rules.Signal;
import org.etcdbench.diagnose.rules.Source;
import org.etcdbench.diagnose.rules.SpeedRules;
import org.etcdbench.diagnose.snapshot.SnapshotReader;
import org.etcdbench.diagnose.snapshot.SnapshotRules;
import org.etcdbench.diagnose.status.ClusterRules;
import org.etcdbench.diagnose.status.JudgedCluster;
import org.jspecify.annotations.Nullable;

/** Collects any mix of evidence, and judges it. Not thread-safe. */
public final class Diagnoser {
  private static final int MAX_WARNINGS = 5;
  private static final int MAX_FAILURES = 100;

  private static final int MAX_HEAD_BYTES = 1 << 20;

  private final Time time;
  private final Collected collected;
  private final FileReadings files;
  private final List<String> sources = new ArrayList<>();
  private final Conclusions found = new Conclusions();
  private boolean asked;
  private LiveCluster.Reading live = LiveCluster.Reading.NONE;
  private @Nullable History history;

  public Diagnoser(Time time) {
    this.time = time;
    this.collected = new Collected(time.now());
    this.files = new FileReadings(collected, found);
  }

  /** The formats at the start of a file; none if it cannot be used. */
  public static Set<EvidenceFormat> formatsIn(InputStream in) throws IOException {
    try {
      return new FileReadings(new Collected(Instant.EPOCH), new Conclusions())
          .read("", ByteStreams.limit(in, MAX_HEAD_BYTES), false);
    } catch (EvidenceException e) {
      return Set.of();
    }
  }

  /**
   * Reads a file that the user named, in any format. It is skipped if it has no evidence.
   *
   * @throws EvidenceException if it has evidence that cannot be read
   */
  public void read(String source, InputStream in) throws IOException, EvidenceException {
    files.read(source, in, true);
  }

  /**
   * Reads a file of a directory or an archive. Evidence that cannot be read counts as not checked.
   *
   * @param path its path in the bundle
   * @throws EvidenceException if the evidence exceeds a limit
   */
  public void readBundled(String path, InputStream in) throws IOException, EvidenceException {
    files.read(path, in, false);
  }

  /**
   * Reads a file if it is a snapshot or a member's database, and returns whether it is.
   *
   * @param named whether the user named it, so that damage is an error
   */
  public boolean readDatabase(String source, Path file, boolean named, SnapshotReader reader)
      throws IOException, EvidenceException {
    // a pipe can be read only once, and some of the empty files in /proc block
    return Files.isRegularFile(file)
        && Files.size(file) > 0
        && files.readDatabase(source, file, named, reader);
  }

  /** Records that a part of a bundle could not be read. */
  public void unreadable(String path, String problem) {
    files.unreadable(path, problem);
  }

  /** Whether any file had evidence. */
  public boolean hasEvidence() {
    return !files.inputs().isEmpty();
  }

  /**
   * Fails if no file had evidence. Call it if files are the only input.
   *
   * @param inputs names what the user passed
   */
  public void requireEvidence(String inputs) throws EvidenceException {
    files.requireEvidence(inputs);
  }

  /**
   * Queries the members, and reads their metrics twice. It writes no key.
   *
   * @param required whether to fail if no member responds, instead of reporting that
   */
  public void ask(
      Operator operator, Access access, List<URI> metricsUrls, Duration interval, boolean required)
      throws ClusterException, InterruptedException {
    live =
        new LiveCluster(operator, access, metricsUrls, time)
            .read(interval, required, collected.outputs(), found);
    MetricRules.check(live.dumps(), Optional.of(interval), dump -> false, found);
    asked = true;
    sources.add(Units.count(operator.urls().size(), "endpoint") + " (status, health and metrics)");
  }

  /** Adds the history of the period that ends at {@code until}. */
  public void query(Prometheus server, LabelSelector selector, Duration since, Instant until)
      throws IOException, InterruptedException, EvidenceException {
    History read = new HistoryQueries(server, since, until, found).read(selector);
    HistoryRules.check(read, found);
    server.warnings().stream()
        .limit(MAX_WARNINGS)
        .forEach(text -> found.missing("data that Prometheus warned about", text));
    history = read;
    sources.add(
        "%s from %s to %s UTC in steps of %s s (Prometheus)"
            .formatted(
                Units.count(read.of(Signal.HAS_LEADER).size(), "member"),
                read.time(0),
                read.time(read.points() - 1),
                read.step().toSeconds()));
  }

  /**
   * Returns the diagnosis. Call once, after the last input.
   *
   * @param interval the time between two dumps of a member, if known
   */
  public ClusterDiagnosis finish(Optional<Duration> interval) {
    List<MetricsDump> dumps = collected.metrics().dumps();
    ClusterRules status =
        new ClusterRules(collected.outputs().all(), dumps, collected.logs().ids(), interval, found);
    if (history != null && !status.hasStatus() && found.quorum().isEmpty()) {
      HistoryRules.quorumAtEnd(history)
          .ifPresent(quorum -> quorum.report(Source.PROMETHEUS, found));
    }
    boolean hasLiveMetrics = !live.dumps().isEmpty();
    MemberSpeeds speeds =
        status.separateClusters().size() > 1
            ? MemberSpeeds.UNKNOWN
            : MemberSpeeds.of(hasLiveMetrics ? live.dumps() : dumps, live.roundTripsMs());
    new SpeedRules(speeds, found).check();
    collected.failures().stream()
        .map(one -> one.problem().in(status.namesOf(one.identifiers())))
        .sorted(Comparator.comparing(Problem::severity))
        .limit(MAX_FAILURES)
        .forEach(found::add);
    collected.checkP99s(found);
    SnapshotRules.check(
        files.snapshots(),
        file -> hasLiveMetrics && status.isLive(file.origin().memberIds()),
        found);
    files.reportUnreadable();
    List<JudgedCluster> ofLogs = status.ofLogs(found);
    Set<String> unlinked = status.unlinkedLogs();
    HealthyCluster healthy =
        ofLogs.stream()
            .map(JudgedCluster::healthy)
            .reduce(HealthyCluster::and)
            .orElse(HealthyCluster.UNKNOWN);
    LogAnalysis logs =
        collected.logs().finish(log -> unlinked.contains(log) ? HealthyCluster.UNKNOWN : healthy);
    Optional<Long> quotaBytes = quotaBytes(ofLogs);
    boolean hasStatus = status.hasStatus() || asked;
    reportNotLogged(logs, hasStatus || collected.outputs().hasAlarmList(), quotaBytes.isPresent());
    reportMissing(
        hasStatus,
        !dumps.isEmpty() || history != null || hasLiveMetrics,
        !logs.members().isEmpty());
    return new ClusterDiagnosis(
        Stream.concat(files.inputs().stream(), sources.stream()).toList(),
        files.skipped(),
        files.hasUnreadFigures(),
        found.problems(),
        found.facts(),
        found.gaps(),
        status.separateClusters(),
        found.quorum().orElse(null),
        found.unread().orElse(null),
        speeds,
        quotaBytes.orElse(null),
        files.hasLogs() ? logs : null,
        logs.unusualWarnings(),
        !ofLogs.isEmpty() && ofLogs.stream().allMatch(JudgedCluster::recovered),
        unlinked,
        history,
        files.snapshots());
  }

  /** The lowest quota of these clusters; empty unless each states one. */
  private static Optional<Long> quotaBytes(List<JudgedCluster> clusters) {
    List<Long> stated =
        clusters.stream().flatMap(one -> one.found().quotaBytes().stream()).toList();
    return stated.stream()
        .min(Comparator.naturalOrder())
        .filter(any -> stated.size() == clusters.size());
  }

  /** Reports what the logs cannot show, unless other evidence shows it. */
  private void reportNotLogged(LogAnalysis logs, boolean hasAlarms, boolean hasQuota) {
    logs.notChecked().stream()
        .filter(
            check ->
                switch (check) {
                  case ALARMS -> !hasAlarms;
                  case QUOTA -> !hasQuota;
                })
        .map(Conclusions.Gap::of)
        .forEach(gap -> found.missing(gap.what(), gap.how()));
  }

  private void reportMissing(boolean hasStatus, boolean hasMetrics, boolean hasLogs) {
    if (!hasStatus && !hasMetrics && !hasLogs && !files.snapshots().isEmpty()) {
      found.missing("the members' health and speed", "Add --endpoints, and their logs.");
      return;
    }
    if (!hasStatus) {
      found.missing(
          "the members' status and alarms",
          "Add the output of: etcdctl endpoint status --cluster -w json");
    }
    if (!hasMetrics) {
      found.missing(
          collected.queried().isEmpty()
              ? "the members' disk and network times"
              : "the members' other metrics",
          "Add a dump of /metrics, or use --endpoints or --prometheus.");
    }
    if (!hasLogs) {
      found.missing(
          "crashes, certificates and slow requests, which only logs show",
          "Add the output of journalctl -u etcd or kubectl logs.");
    }
  }
}
