package org.etcdbench.report.quorum;

import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.etcdbench.core.result.EtcdMetric;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.QuorumRun;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.member.MemberTiming;
import org.etcdbench.core.result.member.QuorumText;
import org.etcdbench.core.result.member.SlowMembers;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.compare.ComparedKey;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.EarlierResults;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.compare.SideNames;
import org.etcdbench.report.metric.Measured;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.util.PlainTable;
import org.etcdbench.report.util.Texts;

/**
 * Explains which members determine write latency at each cluster size, and why it changed.
 *
 * @param sizes ascending; empty if no write test has metrics from all members
 * @param doubts notes on slowdowns that the member count cannot explain when metrics are missing,
 *     or on how members differ between results of the same size
 */
public record Explanation(List<Size> sizes, List<String> doubts) {
  /** Advice for a slowdown that the number of members does not explain. */
  public static final String CHECK_DISKS_AND_DISTANCE =
      "Check whether the new members have slower disks ("
          + EtcdMetric.WAL_SYNC
          + ") or are further away ("
          + EtcdMetric.PEER_ROUND_TRIP
          + "), and whether the leader changed.";

  /** A slowdown is suspicious if it exceeds the growth in follower count by this factor. */
  private static final double DOUBTFUL_FACTOR = 1.25;

  /** If a change in size explains less of the slow members' cost, the smaller size had them too. */
  private static final double EXPLAINED_SHARE = 0.8;

  /**
   * One cluster size.
   *
   * @param split the change from the baseline size; empty for that size itself
   * @param earlier whether a later result was compared too. Its members may have left since, so its
   *     sentences have no advice
   */
  public record Size(MeasuredWrites test, Optional<LatencySplit> split, boolean earlier) {
    public int members() {
      return test.members();
    }

    /** Explains how slow members delay writes, and the latency without them; empty if none do. */
    public Optional<String> cause() {
      List<QuorumRun> delayed = test.delayedRuns();
      QuorumRun run = test.typicalRun();
      SlowMembers slow = test.slow();
      QuorumText quorum = run.text(slow);
      return (earlier ? quorum.reason() : quorum.cause())
          .map(
              text ->
                  (delayed.size() < test.runs().size()
                          ? "In "
                              + delayed.size()
                              + " of "
                              + test.runs().size()
                              + " runs, "
                              + RowWords.uncapitalized(text)
                          : text)
                      + (earlier ? "" : " " + quorum.ownClients() + " " + withEqualMembers()));
    }

    /** Without a faster cluster to start from, only the modeled part of the latency is known. */
    private String withEqualMembers() {
      SlowMembers slow = test.slow();
      String equal =
          slow.distant().isEmpty()
              ? "equal disks"
              : slow.disks().isEmpty() ? "all members close together" : "equal members";
      double costMs = test.mean(run -> slow.costMs(run.quorum()));
      double waitMs = test.mean(run -> run.quorum().commitMs()) - costMs;
      return "With "
          + equal
          + ", "
          + split
              .filter(
                  parts -> parts.disksMs() + parts.networkMs().orElse(0) > EXPLAINED_SHARE * costMs)
              .map(parts -> Math.max(waitMs, parts.toMs() - parts.unexplainedMs() - costMs))
              .map(ms -> "expect about " + QuorumText.ms(ms) + " for " + subject())
              .orElse("the quorum would take about " + QuorumText.ms(waitMs))
          + ".";
    }

    private String subject() {
      return MeasuredWrites.writesToLeader(test.row()) ? "writes to the leader" : "writes";
    }

    /**
     * Names slow members that the leader does not wait for, and the delay that they would add after
     * a failure or election; empty if there are none.
     */
    public Optional<String> risk() {
      QuorumRun run = test.typicalRun();
      if (test.slow().isEmpty() || run.text(test.slow()).delaysWrites()) {
        return Optional.empty();
      }
      double toLeaderMs =
          MeasuredWrites.writesToLeader(test.row())
              ? run.latencyMs()
              : run.clientRoundTripMs() + run.quorum().commitMs();
      QuorumText text = new QuorumText(run.quorum(), test.slow(), toLeaderMs);
      return Optional.of(
          Texts.join(
              " ",
              "No write to the leader waits for a slow member, but "
                  + String.join(", and ", text.clauses())
                  + ".",
              earlier ? "" : text.ownClients(),
              earlier ? "" : text.risk().orElse("")));
    }

    /** A sentence that breaks the latency change down by cause. */
    public Optional<String> change() {
      String load = RowWords.of(List.of(test.row()), Set.of()).loadAlone(test.row());
      return split.map(
          parts ->
              "The mean latency of "
                  + subject()
                  + " ("
                  + load
                  + ") went from "
                  + Units.fixed(parts.fromMs(), 1)
                  + " to "
                  + Units.fixed(parts.toMs(), 1)
                  + " ms. Estimated causes: "
                  + parts.parts()
                  + ".");
    }
  }

  public Explanation {
    sizes = List.copyOf(sizes);
    doubts = List.copyOf(doubts);
  }

  /** Explains a comparison of sizes or results. Other comparisons get an empty explanation. */
  public static Explanation of(Comparison comparison) {
    Predicate<Comparison.Row> earlier = EarlierResults.in(comparison);
    if (comparison.key() instanceof ComparedKey.OfResult) {
      return new Explanation(
          List.of(),
          comparison.groups().stream()
              .filter(group -> group.rows().size() > 1)
              .filter(
                  group ->
                      group.rows().stream()
                          .allMatch(
                              row ->
                                  MeasuredWrites.mostRepresentative(Stream.of(row.result()))
                                      .isPresent()))
              .min(
                  Comparator.comparing(
                      group -> group.rows().get(0).result(), MeasuredWrites.representativeFirst()))
              .map(group -> betweenResults(group, earlier))
              .orElse(List.of()));
    }
    if (comparison.key().ofScenario().filter(ScenarioKey.MEMBERS::equals).isEmpty()) {
      return new Explanation(List.of(), List.of());
    }
    List<List<Comparison.Row>> groups =
        comparison.groups().stream()
            .map(Comparison.Group::rows)
            .filter(rows -> MeasuredWrites.isPlainWrite(rows.get(0).result()))
            .sorted(
                Comparator.comparing(Explanation::smallest, MeasuredWrites.representativeFirst()))
            .toList();
    List<Size> sizes =
        groups.stream()
            .map(rows -> sizes(rows, earlier))
            .filter(found -> !found.isEmpty())
            .findFirst()
            .orElse(List.of());
    return new Explanation(
        sizes,
        sizes.size() > 1
            ? List.of()
            : groups.stream().flatMap(rows -> doubt(ascending(rows)).stream()).limit(1).toList());
  }

  /** Names the leaders only if slow members delayed writes; otherwise the leader is irrelevant. */
  private static List<String> betweenResults(
      Comparison.Group group, Predicate<Comparison.Row> earlier) {
    List<String> sentences = new ArrayList<>();
    List<String> leaders = new ArrayList<>();
    for (Comparison.Row row : group.rows()) {
      MeasuredWrites test = MeasuredWrites.of(row.result()).orElseThrow();
      leaders.add(test.typicalRun().quorum().leader().name());
      new Size(test, Optional.empty(), earlier.test(row))
          .cause()
          .ifPresent(
              cause ->
                  sentences.add(
                      RowWords.capitalized(SideNames.within(row.value()))
                          + ", "
                          + RowWords.uncapitalized(cause)));
    }
    if (!sentences.isEmpty() && Set.copyOf(leaders).size() > 1) {
      sentences.add(0, "The leader differs: " + String.join(", then ", leaders) + ".");
    }
    return sentences;
  }

  private static ScenarioResult smallest(List<Comparison.Row> rows) {
    return Collections.min(rows, Comparator.comparingInt(row -> row.result().scenario().members()))
        .result();
  }

  private static List<ScenarioResult> ascending(List<Comparison.Row> rows) {
    return rows.stream()
        .map(Comparison.Row::result)
        .sorted(Comparator.comparingInt(row -> row.scenario().members()))
        .toList();
  }

  /** The first row with usable timings is the baseline. */
  private static List<Size> sizes(List<Comparison.Row> rows, Predicate<Comparison.Row> earlier) {
    List<Size> sizes = new ArrayList<>();
    for (Comparison.Row row : rows) {
      Optional<MeasuredWrites> base = sizes.stream().map(Size::test).findFirst();
      MeasuredWrites.of(row.result())
          .filter(test -> !test.throttled())
          .map(
              test ->
                  new Size(
                      test,
                      base.filter(first -> first.members() != test.members())
                          .map(first -> LatencySplit.between(first, test)),
                      earlier.test(row)))
          .ifPresent(sizes::add);
    }
    return sizes.stream().sorted(Comparator.comparingInt(Size::members)).toList();
  }

  /** Flags an unexplained slowdown, unless the members competed for one machine's resources. */
  private static Optional<String> doubt(List<ScenarioResult> rows) {
    ScenarioResult smaller = rows.get(0);
    ScenarioResult larger = rows.get(rows.size() - 1);
    int from = smaller.scenario().members();
    int to = larger.scenario().members();
    double slowdown = slowdown(smaller, larger);
    double explained = (to - 1.0) / (from - 1);
    boolean measuredHere =
        larger.runs().stream()
            .flatMap(run -> run.findings().stream())
            .anyMatch(finding -> finding.code() == Finding.Code.SHARED_HOST);
    boolean impossible = smaller.breaksLittlesLaw() || larger.breaksLittlesLaw();
    if (from < 2
        || from == to
        || measuredHere
        || impossible
        || !(slowdown > DOUBTFUL_FACTOR * explained)) {
      return Optional.empty();
    }
    return Optional.of(
        "Writes became "
            + Units.fixed(slowdown, 1)
            + " times slower from "
            + from
            + " to "
            + to
            + " members, which the member count alone cannot explain. "
            + CHECK_DISKS_AND_DISTANCE);
  }

  /** The slowdown factor in mean latency, or else in closed-load throughput; NaN if unknown. */
  private static double slowdown(ScenarioResult smaller, ScenarioResult larger) {
    double byLatency =
        Metrics.LATENCY_MEAN.of(Measured.of(larger))
            / Metrics.LATENCY_MEAN.of(Measured.of(smaller));
    return Double.isFinite(byLatency) || !(larger.scenario().load() instanceof ClosedLoad)
        ? byLatency
        : Metrics.QPS.of(Measured.of(smaller)) / Metrics.QPS.of(Measured.of(larger));
  }

  /**
   * Sentences for the summary: the largest size that slow members delay, preferably of the latest
   * result, or else the doubts.
   */
  public List<String> answer() {
    return answer(true);
  }

  /** Like {@link #answer()}, with or without the estimated causes of the change in latency. */
  public List<String> answer(boolean withChange) {
    for (Size size : latestFirst()) {
      Optional<String> cause = size.cause();
      if (cause.isPresent()) {
        // if the baseline is the larger size, the smaller one has the change
        Optional<String> change = size.change().or(sizes.get(0)::change).filter(any -> withChange);
        return Stream.concat(Stream.of(at(size, cause.get())), change.stream()).toList();
      }
    }
    return doubts;
  }

  /**
   * The risk from slow members at the largest size of the latest result, or else of all. The tables
   * cover the other sizes.
   */
  public Optional<String> risk() {
    return Stream.of(latestFirst(), Lists.reverse(sizes))
        .flatMap(ordered -> ordered.stream().limit(1))
        .flatMap(size -> size.risk().map(risk -> at(size, risk)).stream())
        .findFirst();
  }

  private List<Size> latestFirst() {
    return Lists.reverse(sizes).stream().sorted(Comparator.comparing(Size::earlier)).toList();
  }

  /** The full explanation of one cluster size. */
  public static List<String> sentences(Size size) {
    List<String> sentences = new ArrayList<>();
    if (size.test().slow().isEmpty() && size.members() > 1) {
      // timings stand out without a slow member only if IdenticalMembers cleared it
      boolean queued =
          !SlowMembers.in(size.test().runs().stream().map(QuorumRun::quorum).toList())
              .disks()
              .isEmpty();
      sentences.add(
          queued
              ? "The members share one disk, so their sync times differ only because the syncs queue."
              : "No member is much slower than the others.");
    }
    Stream.of(size.cause(), size.risk(), size.change())
        .flatMap(Optional::stream)
        .forEach(sentences::add);
    return sentences;
  }

  private String at(Size size, String text) {
    return sizes.size() > 1
        ? "With " + Units.count(size.members(), "member") + ", " + RowWords.uncapitalized(text)
        : text;
  }

  /** For each size, the members of a typical run in the order in which they acknowledge a write. */
  public List<PlainTable> tables() {
    return sizes.stream().filter(size -> size.members() > 1).map(Explanation::table).toList();
  }

  private static PlainTable table(Size size) {
    QuorumRun run = size.test().typicalRun();
    List<MemberTiming> members = run.quorum().inOrder();
    List<List<String>> rows = new ArrayList<>();
    for (int i = 0; i < members.size(); i++) {
      MemberTiming member = members.get(i);
      int position = i + 1;
      rows.add(
          List.of(
              member.name(),
              i == 0
                  ? "leader"
                  : position < run.quorum().size()
                      ? "in the quorum"
                      : position == run.quorum().size() ? "completes the quorum" : "not waited for",
              Units.fixed(member.syncMs(), 2),
              i == 0 || !run.roundTripsKnown() ? "-" : Units.fixed(member.roundTripMs(), 2),
              Units.fixed(member.acknowledgementMs(), 2)));
    }
    return new PlainTable(
        "Quorum of " + size.members() + " members, run " + run.run().run(),
        String.join(" ", sentences(size)),
        List.of("member", "role", "sync ms", "round trip ms", "acknowledged ms"),
        2,
        rows);
  }
}
