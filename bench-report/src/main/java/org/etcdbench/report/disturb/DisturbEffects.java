package org.etcdbench.report.disturb;

import static org.etcdbench.report.compare.RowWords.capitalized;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.RequestImpact;
import org.etcdbench.core.result.StepEffect;
import org.etcdbench.core.result.StepEffect.Check;
import org.etcdbench.core.result.StepEffect.Conclusion;
import org.etcdbench.core.result.StepEffect.Figure;
import org.etcdbench.core.result.derived.RequestKind;
import org.etcdbench.core.util.Units;
import org.etcdbench.core.util.Words;
import org.etcdbench.report.summary.DisturbedEvent;

/**
 * Describes which events had an effect.
 *
 * @param observed whether this is an existing cluster, which may itself be the source of noise
 * @param paused whether the load was paused, which may have hidden a longer outage
 */
record DisturbEffects(List<DisturbedEvent> events, boolean observed, boolean paused) {

  /** Whether noise prevents a conclusion about some event, and no event had an effect. */
  boolean tooNoisy() {
    return count(Conclusion.EFFECT) == 0
        && count(Conclusion.TOO_NOISY) > 0
        && events.stream().noneMatch(event -> WatchCosts.slowedWrites(event.runs()));
  }

  /**
   * The longest unavailability, and where it was not measured; empty if there is nothing to report.
   */
  List<String> outages() {
    List<String> sentences = new ArrayList<>(gaps());
    List<DisturbedEvent> unmeasured = events.stream().filter(DisturbedEvent::unmeasured).toList();
    if (!unmeasured.isEmpty()) {
      List<String> kinds =
          impacts()
              .filter(impact -> impact.unmeasuredSeconds() != null)
              .map(impact -> RequestKind.of(impact).noun())
              .distinct()
              .toList();
      sentences.add(
          "Unavailability was not measured for "
              + Words.list(kinds)
              + " while a quorum kept serving, because no client was connected to it ("
              + (unmeasured.size() == 1
                  ? step(unmeasured.get(0))
                  : Units.count(unmeasured.size(), "event"))
              + ").");
    }
    return sentences;
  }

  /** What the probe saw while the load was paused; empty if it saw no event. */
  Optional<String> pauses() {
    Map<DisturbedEvent, Latency> probed = new LinkedHashMap<>();
    for (DisturbedEvent event : events) {
      Optional.ofNullable(event.first().probeReads()).ifPresent(reads -> probed.put(event, reads));
    }
    return probed.entrySet().stream()
        .max(Comparator.comparingLong(event -> event.getValue().maxNs()))
        .map(
            slowest ->
                "During a pause of the load, the probe's reads covered "
                    + share(probed.size())
                    + ". They took a median of "
                    + Units.time(
                        Latency.merge(List.copyOf(probed.values())).percentileNs(50)
                            / Units.NS_PER_MS)
                    + " and up to "
                    + Units.time(slowest.getValue().maxNs() / Units.NS_PER_MS)
                    + " (the event at "
                    + Units.minutesAndSeconds(slowest.getKey().first().atSeconds())
                    + ").");
  }

  private static String step(DisturbedEvent event) {
    return event.runs().size() == 1 ? event.first().what() : event.first().event();
  }

  /** The sentences on noise. The latency during a lagging watch is reported regardless. */
  List<String> noise() {
    String tooNoisy =
        (observed ? "The cluster or this machine" : "The machine")
            + " was too noisy to tell whether ";
    long others = countWithoutWatches(Conclusion.TOO_NOISY);
    List<String> sentences = new ArrayList<>();
    if (others > 0) {
      sentences.add(tooNoisy + share(others) + " delayed requests.");
    }
    if (others < count(Conclusion.TOO_NOISY)) {
      sentences.add(tooNoisy + "the watch made the cluster briefly unavailable.");
    }
    return sentences;
  }

  private long countWithoutWatches(Conclusion conclusion) {
    return events.stream()
        .filter(event -> event.mostly(conclusion) && WatchCosts.of(event.runs()).isEmpty())
        .count();
  }

  /** The effects other than outages, and the limits of the comparison. */
  List<String> others() {
    List<String> sentences = new ArrayList<>();
    if (outages().isEmpty() && countWithoutWatches(Conclusion.EFFECT) > 0) {
      boolean errors = events.stream().anyMatch(event -> event.caused(Figure.ERRORS));
      sentences.add(
          capitalized(share(count(Conclusion.EFFECT)))
              + " caused "
              + (errors ? "errors or " : "")
              + "slower requests.");
    }
    long none =
        events.stream()
            .filter(
                event ->
                    event.mostly(Conclusion.NO_EFFECT) && !WatchCosts.slowedWrites(event.runs()))
            .count();
    if (none > 0) {
      sentences.add(capitalized(share(none)) + " had no effect beyond the undisturbed variation.");
    }
    long unsteady =
        events.stream()
            .filter(event -> event.count(Conclusion.EFFECT) > 0 && !event.mostly(Conclusion.EFFECT))
            .count();
    if (unsteady > 0) {
      sentences.add(
          capitalized(share(unsteady))
              + " exceeded the variation in only half of the runs or fewer.");
    }
    unattributedGap().ifPresent(sentences::add);
    // the limit is for single requests, and would seem to contradict a watch's median
    if (events.stream().anyMatch(event -> WatchCosts.of(event.runs()).isEmpty())) {
      variation().ifPresent(sentences::add);
    }
    if (impacts().anyMatch(impact -> impact.checked().isEmpty())) {
      sentences.add("Noise is not ruled out: there is no undisturbed period to compare.");
    }
    return sentences;
  }

  private long count(Conclusion conclusion) {
    return events.stream().filter(event -> event.mostly(conclusion)).count();
  }

  private String share(long count) {
    if (count < events.size()) {
      return count + " of " + events.size() + " events";
    }
    return count == 1 ? "the event" : "the " + count + " events";
  }

  private Stream<RequestImpact> impacts() {
    return events.stream()
        .flatMap(event -> event.runs().stream())
        .flatMap(step -> step.impacts().stream());
  }

  /** Describes each operation's longest unavailability, with one sentence per event. */
  private List<String> gaps() {
    Map<DisturbedEvent, List<String>> worst = new LinkedHashMap<>();
    for (RequestKind kind :
        impacts().map(RequestKind::of).distinct().sorted(RequestKind.ORDER).toList()) {
      events.stream()
          .filter(event -> event.only(kind).range(Figure.GAP_MS).isPresent())
          .filter(event -> !event.checked() || event.only(kind).caused(Figure.GAP_MS))
          .max(Comparator.comparingDouble(event -> gapMs(event, kind)))
          .ifPresent(
              event ->
                  worst
                      .computeIfAbsent(event, known -> new ArrayList<>())
                      .add(Units.time(gapMs(event, kind)) + " for " + kind.noun()));
    }
    return worst.entrySet().stream()
        .map(
            event ->
                "The longest unavailability was "
                    + (paused || event.getKey().unmeasured() ? "at least " : "")
                    + String.join(" and ", event.getValue())
                    + " ("
                    + name(event.getKey())
                    + ").")
        .toList();
  }

  private static double gapMs(DisturbedEvent event, RequestKind kind) {
    return event.only(kind).range(Figure.GAP_MS).orElseThrow().median();
  }

  private static String name(DisturbedEvent event) {
    int runs = event.runs().size();
    return runs == 1
        ? event.first().what()
        : event.first().event() + ", median of " + runs + " runs";
  }

  /** An outage that belongs to no event must not disappear from the summary. */
  private Optional<String> unattributedGap() {
    return impacts()
        .filter(
            impact ->
                impact
                    .checked()
                    .filter(effect -> isUnattributed(impact.gapMs(), effect))
                    .isPresent())
        .map(RequestImpact::gapMs)
        .max(Double::compare)
        .map(
            ms ->
                "An unavailability of " + Units.time(ms) + " could not be attributed to an event.");
  }

  private static boolean isUnattributed(double gapMs, StepEffect effect) {
    Check gap = effect.check(Figure.GAP_MS);
    return gapMs > gap.limit()
        && effect.conclusion() != Conclusion.BEGAN_EARLIER
        && (!gap.attributed() || gapMs > gap.value());
  }

  private Optional<String> variation() {
    return impacts()
        .flatMap(impact -> impact.checked().stream())
        .map(effect -> effect.check(Figure.LONGEST_MS))
        .max(Comparator.comparingDouble(Check::limit))
        .map(
            check ->
                "Without an event, requests took up to "
                    + Units.time(check.undisturbed())
                    + ", so delays below "
                    + Units.time(check.limit())
                    + " may go undetected.");
  }
}
