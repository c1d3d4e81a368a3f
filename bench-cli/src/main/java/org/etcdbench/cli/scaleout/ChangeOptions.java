package org.etcdbench.cli.scaleout;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.etcdbench.cli.console.OptionValues;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.cli.options.Heading;
import org.etcdbench.cli.options.Options;
import org.etcdbench.core.scenario.PeerDelay;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.scaleout.MembershipPlan;
import org.etcdbench.report.scaleout.NewMembers;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that describe a change of membership. */
@Heading(Heading.Group.COMMON)
final class ChangeOptions {
  private static final String SYNC = "--sync";
  private static final String ROUND_TRIP = "--round-trip";
  private static final Pattern SPEED =
      Pattern.compile("(?i)(\\d{1,9}(?:\\.\\d{1,3})?) ?([kmg])(?:bit(?:/s)?|(?-i:b)(?:ps|/s))");

  @Option(
      names = "--members",
      paramLabel = "N",
      converter = OptionValues.ClusterSize.class,
      split = Options.COMMA,
      splitSynopsisLabel = ",",
      description =
          "Cluster sizes to predict (at most 9). A smaller cluster loses its slowest members. Default: the size that --remove, --replace or --leader leaves, or else the options for slow members, or without any those of 5 and 7 that are larger than the measured size.")
  private List<Integer> members = new ArrayList<>();

  @Option(
      names = "--remove",
      paramLabel = "NAME",
      split = Options.COMMA,
      splitSynopsisLabel = ",",
      description = "Members to remove.")
  private List<String> removed = new ArrayList<>();

  @Option(
      names = "--replace",
      paramLabel = "NAME",
      split = Options.COMMA,
      splitSynopsisLabel = ",",
      description = "Members to replace, each with a new member.")
  private List<String> replaced = new ArrayList<>();

  @Option(
      names = "--leader",
      paramLabel = "NAME",
      description =
          "Member to move the leadership to. New members are named new-1, new-2 and so on.")
  private @Nullable String leader;

  @Option(
      names = SYNC,
      paramLabel = "TIME",
      split = Options.COMMA,
      splitSynopsisLabel = ",",
      description =
          "Mean WAL sync time of the new members, such as 28ms: one value for all, or one for each in the order in which they join. Default: like the current members, or as measured with --hosts.")
  private List<String> sync = new ArrayList<>();

  @Option(
      names = ROUND_TRIP,
      paramLabel = "TIME",
      split = Options.COMMA,
      splitSynopsisLabel = ",",
      description =
          "Round trip between the new members and the leader, in the same form. Default: like the current members, or as measured with --hosts.")
  private List<String> roundTrip = new ArrayList<>();

  @Option(
      names = "--cpus",
      paramLabel = "N",
      description =
          "CPUs that the leader can use. Default: from the result; etcd reports them from version 3.6.")
  private @Nullable Double cpus;

  @Option(
      names = "--link",
      paramLabel = "SPEED",
      description =
          "Speed of the leader's network link, such as 1Gbit or 500Mbit. Default: known only for members that were started over SSH.")
  private @Nullable String link;

  /**
   * Reads the options.
   *
   * @param onHosts whether the new members' disks are measured
   */
  MembershipPlan plan(boolean onHosts) {
    if (cpus != null && !(cpus > 0 && Double.isFinite(cpus))) {
      throw new UsageException("--cpus must be > 0, got: " + cpus);
    }
    if (onHosts && !sync.isEmpty()) {
      throw new UsageException(
          "--hosts measures the sync times, so it cannot be used with " + SYNC);
    }
    NewMembers joining =
        NewMembers.of(
            ms(SYNC, sync),
            ms(ROUND_TRIP, roundTrip),
            cpus == null ? OptionalDouble.empty() : OptionalDouble.of(cpus));
    OptionalDouble speed =
        link == null ? OptionalDouble.empty() : OptionalDouble.of(bytesPerSec(link));
    return PredictCommand.usable(
        () ->
            new MembershipPlan(
                members, joining, removed, replaced, Optional.ofNullable(leader), speed));
  }

  /** Checks the lists of times against the number of members that join. */
  void check(int added) {
    check(SYNC, sync, added);
    check(ROUND_TRIP, roundTrip, added);
  }

  private static void check(String option, List<String> texts, int added) {
    if (added == 0 && !texts.isEmpty()) {
      throw new UsageException(
          option
              + " describes new members, but none joins; add --replace, or a larger size with --members");
    }
    if (texts.size() > 1 && texts.size() != added) {
      throw new UsageException(
          option
              + " needs one value, or one for each of the "
              + added
              + " new members, got: "
              + texts.size());
    }
  }

  private static List<Double> ms(String option, List<String> texts) {
    return texts.stream()
        .map(
            text ->
                Options.read(option, () -> PeerDelay.parseTime(text.strip())).toNanos()
                    / Units.NS_PER_MS)
        .toList();
  }

  private static double bytesPerSec(String text) {
    Matcher speed = SPEED.matcher(text.strip());
    if (!speed.matches() || Double.parseDouble(speed.group(1)) == 0) {
      throw new UsageException(
          "--link must be a speed in bits per second, such as 1Gbit or 500Mbit, got: '"
              + text
              + "'");
    }
    int exponent = 3 * (1 + "kmg".indexOf(speed.group(2).toLowerCase(Locale.ROOT)));
    return Double.parseDouble(speed.group(1)) * Math.pow(10, exponent) / Byte.SIZE;
  }
}
