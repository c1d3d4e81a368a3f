package org.etcdbench.report.view.detail;

import static org.etcdbench.core.util.Units.MS_PER_S;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeSet;
import org.etcdbench.core.result.DisturbStep;
import org.etcdbench.core.result.LogEvents;
import org.etcdbench.core.result.MemberEvents;
import org.etcdbench.core.result.Observations;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.SeriesColumn;
import org.etcdbench.core.result.SeriesPoint;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.chart.Marker;
import org.etcdbench.report.chart.TimeChart;
import org.etcdbench.report.util.StoredTexts;

/** Finds the events to mark on a scenario's time chart, such as elections and pauses. */
final class TimeEvents implements PageSeries.Sink {
  /** Events closer than this share a marker, because every member logs the same election. */
  private static final double MIN_SPACING_SEC = 1;

  /** Shorter generator pauses occur in every run, and the Checks section covers them. */
  private static final double PAUSE_MS = 40;

  /**
   * The number of events of one kind that are kept from a series. A marker hides at most six events
   * of each member, so the most severe ones that are far enough apart are among these.
   */
  private static final int MAX_KEPT = 1000;

  private final ScenarioResult row;
  private final Timeline timeline;
  private final int maxPerKind;
  private final Map<String, Kind> kinds = new LinkedHashMap<>();
  private final Map<Seen, Worst> seen = new EnumMap<>(Seen.class);
  private final Map<Integer, String> leaderByRun = new HashMap<>();

  /**
   * Starts without the events of the series, which {@link #add} finds.
   *
   * @param maxPerKind the marker limit for each kind, so that the curves stay visible
   */
  TimeEvents(ScenarioResult row, Timeline timeline, int maxPerKind) {
    this.row = row;
    this.timeline = timeline;
    this.maxPerKind = maxPerKind;
  }

  /**
   * The events selected for a chart.
   *
   * @param drawn the marked events, in chronological order
   * @param left the number of omitted events, by kind
   */
  record Found(List<Marked> drawn, Map<String, Long> left) {
    Found {
      drawn = List.copyOf(drawn);
      left = Collections.unmodifiableMap(new LinkedHashMap<>(left));
    }

    List<TimeChart.Event> events() {
      return drawn.stream().map(Marked::event).toList();
    }
  }

  /** An event and the number of its run. */
  record Marked(int run, TimeChart.Event event) {}

  /** An event and its severity, which decides whether it is marked. */
  private record Candidate(Marked marked, double weight) {
    private boolean near(Candidate other) {
      return Math.abs(marked.event().atSec() - other.marked.event().atSec()) < MIN_SPACING_SEC;
    }
  }

  /** The candidates of one kind of event. */
  private static final class Kind {
    private final List<Candidate> candidates = new ArrayList<>();
    private long counted;

    /** Selects the most severe events, skipping any that is close to a selected one. */
    private List<Candidate> chosen(int max) {
      List<Candidate> worstFirst =
          candidates.stream()
              .sorted(Comparator.comparingDouble(Candidate::weight).reversed())
              .toList();
      List<Candidate> chosen = new ArrayList<>();
      for (Candidate one : worstFirst) {
        if (chosen.size() < max && chosen.stream().noneMatch(one::near)) {
          chosen.add(one);
        }
      }
      return chosen;
    }
  }

  /** The kinds of events that the series shows. */
  private enum Seen {
    LEADER_CHANGE(Marker.DIAMOND, "leader change"),
    SLOW_APPLIES(Marker.DOWN, "slow applies"),
    PAUSE(Marker.CROSS, "pause"),
    COMPACTION(Marker.PLUS, TimeEvents.name(LogEvents.Kind.COMPACTION));

    private final Marker marker;
    private final String label;

    Seen(Marker marker, String label) {
      this.marker = marker;
      this.label = label;
    }
  }

  /** The most severe events of one kind in the series, and the number of all. */
  private static final class Worst {
    private record Kept(Candidate candidate, Instant at, long number) {}

    private final NavigableSet<Kept> kept =
        new TreeSet<>(
            Comparator.comparingDouble((Kept one) -> -one.candidate().weight())
                .thenComparingInt(one -> one.candidate().marked().run())
                .thenComparing(Kept::at)
                .thenComparingLong(Kept::number));
    private long counted;
    private int firstRun;

    private Worst(int firstRun) {
      this.firstRun = firstRun;
    }

    private void add(Candidate candidate, Instant at) {
      firstRun = Math.min(firstRun, candidate.marked().run());
      kept.add(new Kept(candidate, at, counted++));
      if (kept.size() > MAX_KEPT) {
        kept.pollLast();
      }
    }

    private void addTo(Kind kind) {
      kept.forEach(one -> kind.candidates.add(one.candidate()));
      kind.counted += counted;
    }
  }

  @Override
  public void add(Timeline.Part part, SeriesPoint point) {
    leaderChange(part, point);
    slowApplies(part, point);
    if (point.source().equals(SeriesPoint.GENERATOR)) {
      pause(part, point);
    } else if (point.source().equals(SeriesPoint.LOAD)) {
      compactions(part, point);
    }
  }

  /** Selects from the events of the series and the logs, and the steps of a disturbance. */
  Found found(List<DisturbStep> steps) {
    kinds.clear();
    for (Timeline.Part part : timeline.parts()) {
      run(part.run()).ifPresent(run -> steps(part, run, steps));
      // kinds are listed in the order of the runs in which they first occur
      seen.forEach(
          (what, worst) -> {
            if (worst.firstRun == part.run()) {
              worst.addTo(kind(what.label));
            }
          });
      run(part.run()).ifPresent(run -> logs(part, run));
    }
    List<Marked> drawn = new ArrayList<>();
    Map<String, Long> left = new LinkedHashMap<>();
    kinds.forEach(
        (name, kind) -> {
          List<Candidate> chosen = kind.chosen(maxPerKind);
          chosen.forEach(candidate -> drawn.add(candidate.marked()));
          if (kind.counted > chosen.size()) {
            left.put(name, kind.counted - chosen.size());
          }
        });
    drawn.sort(Comparator.comparingDouble(marked -> marked.event().atSec()));
    return new Found(drawn, left);
  }

  private Optional<RunResult> run(int number) {
    return row.runs().stream().filter(run -> run.run() == number).findFirst();
  }

  /** Each step counts as its own kind, so that the marker limit never hides one. */
  private void steps(Timeline.Part part, RunResult run, List<DisturbStep> steps) {
    for (DisturbStep step : steps) {
      if (step.runNumber() != run.run()) {
        continue;
      }
      Instant at = run.startedAt().plusMillis(Math.round(step.atSeconds() * MS_PER_S));
      mark(part, at, Marker.TRIANGLE, StoredTexts.eventName(step), step.what(), 1);
    }
  }

  private void leaderChange(Timeline.Part part, SeriesPoint point) {
    if (point.value(SeriesColumn.LEADER).orElse(0.0) > 0) {
      String former = leaderByRun.put(part.run(), point.source());
      if (former != null && !former.equals(point.source())) {
        String text = "from " + member(former) + " to " + member(point.source());
        keep(part, point.at(), Seen.LEADER_CHANGE, text, 1);
      }
    }
  }

  private static String member(String source) {
    return source.substring(source.indexOf(':') + 1);
  }

  private void slowApplies(Timeline.Part part, SeriesPoint point) {
    double perSec = point.value(SeriesColumn.SLOW_APPLIES_PER_SEC).orElse(0.0);
    if (perSec > 0) {
      String text = Units.fixed(perSec, 1) + " per second on " + member(point.source());
      keep(part, point.at(), Seen.SLOW_APPLIES, text, perSec);
    }
  }

  private void pause(Timeline.Part part, SeriesPoint point) {
    double gcMs = point.value(SeriesColumn.GC_MS).orElse(0.0);
    double hiccupMs = point.value(SeriesColumn.HICCUP_MAX_MS).orElse(0.0);
    double worst = Math.max(gcMs, hiccupMs);
    if (worst >= PAUSE_MS) {
      String text =
          "the load generator was paused for "
              + Units.time(hiccupMs)
              + (gcMs > 0 ? ", garbage collection " + Units.time(gcMs) : "");
      keep(part, point.at(), Seen.PAUSE, text, worst);
    }
  }

  private void compactions(Timeline.Part part, SeriesPoint point) {
    long count = Math.round(point.value(SeriesColumn.COMPACTIONS).orElse(0.0));
    if (count > 0) {
      String text = "the load requested " + Units.count(count, "compaction");
      keep(part, point.at(), Seen.COMPACTION, text, 1);
    }
  }

  private void keep(Timeline.Part part, Instant at, Seen what, String text, double weight) {
    candidate(part, at, what.marker, what.label, text, weight)
        .ifPresent(one -> seen.computeIfAbsent(what, first -> new Worst(part.run())).add(one, at));
  }

  private void logs(Timeline.Part part, RunResult run) {
    for (MemberEvents member : run.observations().map(Observations::logs).orElse(List.of())) {
      for (LogEvents events : member.events()) {
        if (events.kind() == LogEvents.Kind.COMPACTION && row.scenario().compaction() != null) {
          // each is marked once, where the load requested it
          continue;
        }
        events.samples().forEach(sample -> logged(part, member.member(), events.kind(), sample));
        // a result keeps only a few samples of a frequent event
        kind(name(events.kind())).counted += events.count() - events.samples().size();
      }
    }
  }

  private void logged(
      Timeline.Part part, String member, LogEvents.Kind kind, LogEvents.Sample sample) {
    Long tookNs = sample.tookNs();
    double tookMs = tookNs == null ? 0 : tookNs / Units.NS_PER_MS;
    String text = member + ": " + sample.text() + (tookNs == null ? "" : ", " + Units.time(tookMs));
    Marker marker = kind == LogEvents.Kind.COMPACTION ? Marker.PLUS : Marker.SQUARE;
    mark(part, sample.at(), marker, name(kind), text, tookMs);
  }

  /** The short label beside a marker. */
  private static String name(LogEvents.Kind kind) {
    return switch (kind) {
      case SLOW_APPLY -> "slow apply";
      case SLOW_REQUEST -> "slow request";
      case SLOW_FDATASYNC -> "slow sync";
      case LATE_HEARTBEAT -> "late heartbeat";
      case LEADER_LOST -> "leader lost";
      case OVERLOADED_NETWORK -> "dropped messages";
      case SLOW_READ_INDEX -> "slow read index";
      case COMPACTION -> "compaction";
    };
  }

  private void mark(
      Timeline.Part part, Instant at, Marker marker, String name, String text, double weight) {
    Optional<Candidate> candidate = candidate(part, at, marker, name, text, weight);
    if (candidate.isPresent()) {
      kind(name).candidates.add(candidate.get());
      kind(name).counted++;
    }
  }

  /** Returns no candidate for an event outside the observed period. */
  private static Optional<Candidate> candidate(
      Timeline.Part part, Instant at, Marker marker, String name, String text, double weight) {
    OptionalDouble sec = part.within(at);
    if (sec.isEmpty()) {
      return Optional.empty();
    }
    TimeChart.Event event = new TimeChart.Event(sec.getAsDouble(), marker, name, text);
    return Optional.of(new Candidate(new Marked(part.run(), event), weight));
  }

  private Kind kind(String name) {
    return kinds.computeIfAbsent(name, n -> new Kind());
  }
}
