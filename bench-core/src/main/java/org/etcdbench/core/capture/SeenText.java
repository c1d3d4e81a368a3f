package org.etcdbench.core.capture;

import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.scenario.Operation;

/** Describes captured activity, and whether each figure is measured or assumed. */
final class SeenText {
  private static final DateTimeFormatter DAY = utc("yyyy-MM-dd");
  private static final DateTimeFormatter MINUTE = utc("HH:mm");

  /** Above this mean number of keys per revision, multi-key writes are worth reporting. */
  private static final double SEVERAL = 1.05;

  private SeenText() {}

  private static DateTimeFormatter utc(String pattern) {
    return DateTimeFormatter.ofPattern(pattern, Locale.ROOT).withZone(ZoneOffset.UTC);
  }

  /** The profile's {@code description} field. */
  static String description(Seen seen) {
    String from = MINUTE.format(seen.from());
    String to = MINUTE.format(seen.from().plus(seen.length()));
    return "workload of the cluster at "
        + seen.place()
        + ", captured on "
        + DAY.format(seen.from())
        + (from.equals(to) ? " at " + from : " from " + from + " to " + to)
        + " UTC";
  }

  /** Summary lines, followed by remarks on missing data. */
  static List<String> summary(Seen seen) {
    List<String> loads = new ArrayList<>();
    seen.writes().ifPresent(all -> loads.add(writes(all, seen)));
    seen.calls().ifPresent(calls -> loads.add(Figures.rate(calls.rangesPerSec()) + " reads/s"));
    loads.add(SetText.keys(sum(seen, KeySet::keys)));
    List<String> summary = new ArrayList<>();
    summary.add(String.join(", ", loads));
    summary.add(seen.cluster() + ", watched for " + seen.length().toSeconds() + " s");
    summary.addAll(seen.remarks());
    return summary;
  }

  private static String writes(Writes all, Seen seen) {
    String rate = Figures.rate(seen.perSec(sum(seen, KeySet::changes))) + " writes/s";
    return all.busiestSecond() == 0
        ? rate
        : rate
            + " ("
            + Figures.bytes(Math.round(seen.perSec(sum(seen, KeySet::writtenBytes))))
            + "/s, up to "
            + Figures.count(all.busiestSecond())
            + " writes in one second)";
  }

  private static long sum(Seen seen, ToLongFunction<KeySet> figure) {
    return seen.sets().stream().mapToLong(figure).sum();
  }

  /** Explains the split between puts and transactions, and notes multi-key writes. */
  static List<String> writes(Seen seen, List<SetLoad> loads) {
    boolean txns = loads.stream().anyMatch(load -> load.of(Operation.TXN) > 0);
    boolean puts = loads.stream().anyMatch(load -> load.of(Operation.PUT) > 0);
    List<String> lines = new ArrayList<>();
    if (txns || puts) {
      lines.add(
          seen.calls()
              .map(
                  calls ->
                      "Members counted "
                          + Figures.rate(calls.putsPerSec())
                          + " puts/s and "
                          + Figures.rate(calls.txnsPerSec())
                          + " txns/s (measured)"
                          + (txns && puts
                              ? "; the choice of put or txn for each prefix is assumed"
                              : ""))
              .orElse("The choice of put or txn for each prefix is assumed"));
    }
    double changes = sum(seen, KeySet::changes);
    double together = seen.writes().map(all -> changes / Math.max(1, all.revisions())).orElse(1.0);
    if (together > SEVERAL) {
      lines.add(
          "Each revision changed "
              + Figures.rate(together)
              + " keys on average (measured); this profile changes one key per request");
    }
    return lines;
  }

  /** Describes watches and lease grants; empty if none were observed. */
  static String others(Seen seen) {
    long watches = seen.calls().map(ClientCalls::watches).orElse(0L);
    double leases = seen.calls().map(ClientCalls::leasesPerSec).orElse(0.0);
    return Stream.of(
            watches == 0 ? "" : Figures.count(watches) + (watches == 1 ? " watch" : " watches"),
            leases == 0 ? "" : Figures.rate(leases) + " new leases/s")
        .filter(text -> !text.isEmpty())
        .collect(Collectors.joining(", "));
  }

  /** Describes the read rate and mean response size. */
  static String reads(ClientCalls calls, Seen seen) {
    OptionalDouble answer = seen.writes().map(calls::answerBytes).orElse(OptionalDouble.empty());
    return Figures.rate(calls.rangesPerSec())
        + " reads/s"
        + (answer.isPresent()
            ? ", mean response size " + Figures.bytes(Math.round(answer.getAsDouble()))
            : "")
        + " (measured); the keys read and the number of keys per read are assumed";
  }
}
