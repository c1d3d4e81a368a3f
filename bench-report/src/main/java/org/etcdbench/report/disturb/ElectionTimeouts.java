package org.etcdbench.report.disturb;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult.ProfileSource;
import org.etcdbench.core.result.DisturbStep;
import org.etcdbench.core.result.StepEffect;
import org.etcdbench.core.util.Units;
import org.etcdbench.core.util.Words;
import org.etcdbench.report.summary.DisturbedEvent;
import org.etcdbench.report.util.StoredTexts;

/** Answers which election timeouts kept the leader, and what each costs in a failover. */
final class ElectionTimeouts {
  /** Matches the flag and its environment variable, in an override or a profile. */
  private static final Pattern SETTING =
      Pattern.compile("(?i)election[-_]timeout[\"']?[=:] ?[\"']?(\\d{1,9})");

  /** {@code ElectionMs} in etcd's {@code embed/config.go}. */
  private static final long DEFAULT_MS = 1000;

  /** One event with one timeout. */
  private record Outcome(String timeout, DisturbedEvent event) {
    long kept() {
      return event.runs().size() - LeaderChanges.count(event.runs());
    }
  }

  private ElectionTimeouts() {}

  /**
   * One sentence for each event that affects a leader; none unless each side has its own timeout.
   */
  static List<String> sentences(List<DisturbComparison.Side> sides) {
    List<String> timeouts =
        sides.stream()
            .map(side -> Units.number(timeoutMs(side.result().profile())) + " ms")
            .toList();
    if (timeouts.stream().distinct().count() < sides.size()) {
      return List.of();
    }
    List<List<DisturbedEvent>> events =
        sides.stream()
            .map(side -> DisturbedEvent.of(side.result().disturbed().orElseThrow().steps()))
            .toList();
    List<String> sentences = new ArrayList<>();
    int shared = events.stream().mapToInt(List::size).min().orElseThrow();
    for (int position = 0; position < shared; position++) {
      List<Outcome> outcomes = new ArrayList<>();
      for (int side = 0; side < sides.size(); side++) {
        outcomes.add(new Outcome(timeouts.get(side), events.get(side).get(position)));
      }
      sentences.addAll(ofEvent(outcomes));
    }
    return sentences;
  }

  private static long timeoutMs(ProfileSource profile) {
    Stream<String> lines = profile.text().lines().map(line -> line.replaceFirst("#.*", ""));
    return Stream.concat(lines, profile.overrides().stream())
        .flatMap(text -> SETTING.matcher(text).results())
        .map(setting -> Long.parseLong(setting.group(1)))
        .reduce(DEFAULT_MS, (earlier, later) -> later);
  }

  private static List<String> ofEvent(List<Outcome> outcomes) {
    DisturbStep step = outcomes.get(0).event().first();
    String name = StoredTexts.eventName(step);
    boolean changed =
        outcomes.stream().anyMatch(one -> LeaderChanges.count(one.event().runs()) > 0);
    List<String> sentences = new ArrayList<>();
    if (StoredTexts.hasAction(step, "stall-leader", "pause-leader", "cut-off-leader")
        || (changed && StoredTexts.hasAction(step, "stall", "pause", "cut-off"))) {
      sentences.add(kept(name, outcomes));
    }
    if (StoredTexts.hasAction(step, "kill-leader", "stop-leader")
        || outcomes.stream().allMatch(one -> one.kept() == 0)) {
      sentences.add(failover(name, outcomes));
    }
    return sentences;
  }

  private static String kept(String event, List<Outcome> outcomes) {
    List<String> kept = new ArrayList<>();
    List<String> lost = new ArrayList<>();
    for (Outcome one : outcomes) {
      int runs = one.event().runs().size();
      if (one.kept() == 0) {
        lost.add(one.timeout());
      } else {
        kept.add(one.timeout() + (runs == 1 ? "" : " (" + one.kept() + " of " + runs + " runs)"));
      }
    }
    if (kept.isEmpty()) {
      return "No election timeout kept the leader through " + event + ".";
    }
    return (kept.size() == 1 ? "An election timeout of " : "Election timeouts of ")
        + Words.list(kept)
        + " kept the leader through "
        + event
        + (lost.isEmpty() ? "." : "; " + Words.list(lost) + " did not.");
  }

  private static String failover(String event, List<Outcome> outcomes) {
    List<String> times =
        outcomes.stream().map(one -> unavailable(one.event()) + " with " + one.timeout()).toList();
    return "The failover after "
        + event
        + " took "
        + Words.list(times)
        + (outcomes.get(0).event().runs().size() > 1 ? " (medians)." : ".");
  }

  private static String unavailable(DisturbedEvent event) {
    return event
        .range(StepEffect.Figure.GAP_MS)
        .map(range -> (event.unmeasured() ? "at least " : "") + Units.time(range.median()))
        .orElse("an unknown time");
  }
}
