package org.etcdbench.diagnose.capture;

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
import org.etcdbench.core.util.Units;

/** Describes captured activity, and whether each figure is measured or assumed. */
final class ActivityText {
  private static final DateTimeFormatter DAY = utc("yyyy-MM-dd");
  private static final DateTimeFormatter MINUTE = utc("HH:mm");

  /** Above this mean number of keys per revision, multi-key writes are worth reporting. */
  private static final double MULTI_KEY_THRESHOLD = 1.05;

  private ActivityText() {}

  private static DateTimeFormatter utc(String pattern) {
    return DateTimeFormatter.ofPattern(pattern, Locale.ROOT).withZone(ZoneOffset.UTC);
  }

  /** The profile's {@code description} field. */
  static String description(CapturedActivity activity) {
    String from = MINUTE.format(activity.from());
    String to = MINUTE.format(activity.from().plus(activity.length()));
    return "workload of the cluster at "
        + activity.place()
        + ", captured on "
        + DAY.format(activity.from())
        + (from.equals(to) ? " at " + from : " from " + from + " to " + to)
        + " UTC";
  }

  /** Summary lines, followed by remarks on missing data. */
  static List<String> summary(CapturedActivity activity) {
    List<String> loads = new ArrayList<>();
    activity.writes().ifPresent(all -> loads.add(writes(all, activity)));
    activity
        .calls()
        .ifPresent(calls -> loads.add(Units.threeDigits(calls.rangesPerSec()) + " reads/s"));
    loads.add(Units.groupedCount(sum(activity, KeySet::keys), "key"));
    List<String> summary = new ArrayList<>();
    summary.add(String.join(", ", loads));
    summary.add(activity.cluster() + ", watched for " + activity.length().toSeconds() + " s");
    summary.addAll(activity.remarks());
    return summary;
  }

  private static String writes(WriteTotals all, CapturedActivity activity) {
    String rate = Units.threeDigits(activity.perSec(sum(activity, KeySet::changes))) + " writes/s";
    return all.busiestSecond() == 0
        ? rate
        : rate
            + " ("
            + Units.bytes(Math.round(activity.perSec(sum(activity, KeySet::writtenBytes))))
            + "/s, up to "
            + Units.number(all.busiestSecond())
            + " writes in one second)";
  }

  private static long sum(CapturedActivity activity, ToLongFunction<KeySet> figure) {
    return activity.sets().stream().mapToLong(figure).sum();
  }

  /** Explains the split between puts and transactions, and notes multi-key writes. */
  static List<String> writes(CapturedActivity activity, List<SetLoad> loads) {
    boolean txns = loads.stream().anyMatch(load -> load.of(Operation.TXN) > 0);
    boolean puts = loads.stream().anyMatch(load -> load.of(Operation.PUT) > 0);
    List<String> lines = new ArrayList<>();
    if (txns || puts) {
      lines.add(
          activity
              .calls()
              .map(
                  calls ->
                      "Members counted "
                          + Units.threeDigits(calls.putsPerSec())
                          + " puts/s and "
                          + Units.threeDigits(calls.txnsPerSec())
                          + " txns/s (measured)"
                          + (txns && puts
                              ? "; the choice of put or txn for each prefix is assumed"
                              : ""))
              .orElse("The choice of put or txn for each prefix is assumed"));
    }
    double changes = sum(activity, KeySet::changes);
    double together =
        activity.writes().map(all -> changes / Math.max(1, all.revisions())).orElse(1.0);
    if (together > MULTI_KEY_THRESHOLD) {
      lines.add(
          "Each revision changed "
              + Units.threeDigits(together)
              + " keys on average (measured); this profile changes one key per request");
    }
    return lines;
  }

  /** Describes watches and lease grants; empty if none were observed. */
  static String others(CapturedActivity activity) {
    long watches = activity.calls().map(ClientCalls::watches).orElse(0L);
    double leases = activity.calls().map(ClientCalls::leasesPerSec).orElse(0.0);
    return Stream.of(
            watches == 0 ? "" : Units.number(watches) + (watches == 1 ? " watch" : " watches"),
            leases == 0 ? "" : Units.threeDigits(leases) + " new leases/s")
        .filter(text -> !text.isEmpty())
        .collect(Collectors.joining(", "));
  }

  /** Describes the read rate and mean response size. */
  static String reads(ClientCalls calls, CapturedActivity activity) {
    OptionalDouble answer =
        activity.writes().map(calls::answerBytes).orElse(OptionalDouble.empty());
    return Units.threeDigits(calls.rangesPerSec())
        + " reads/s"
        + (answer.isPresent()
            ? ", mean response size " + Units.bytes(Math.round(answer.getAsDouble()))
            : "")
        + " (measured); the keys read and the number of keys per read are assumed";
  }
}
