package org.etcdbench.report.summary;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.scenario.MemberDelays;
import org.etcdbench.core.util.Words;
import org.etcdbench.report.compare.SideNames;

/** Says which delays were simulated, so that their cost is not attributed to etcd. */
final class Simulation {
  private static final String SYNC_DELAY = "sync-delay";
  private static final String DISTANCE = "distance";

  private final String settings;
  private final int members;

  private Simulation(BenchResult result) {
    this.settings = Optional.ofNullable(result.environment().whatIf()).orElse("");
    this.members =
        result.scenarios().stream().mapToInt(row -> row.scenario().members()).max().orElse(0);
  }

  /** Such as {@code slow disks on m4 to m7}; empty if nothing was delayed. */
  static Optional<String> of(BenchResult result) {
    Simulation simulation = new Simulation(result);
    List<String> parts = new ArrayList<>();
    simulation.slowest(SYNC_DELAY).ifPresent(whom -> parts.add("slow disks on " + whom));
    simulation.slowest(DISTANCE).ifPresent(whom -> parts.add("network delay to " + whom));
    if (result.environment().peerDelay() != null) {
      parts.add("network delay between all members");
    }
    return parts.isEmpty() ? Optional.empty() : Optional.of(Words.list(parts));
  }

  /** Whether some members were delayed more than others. */
  static boolean hasSlowMembers(BenchResult result) {
    Simulation simulation = new Simulation(result);
    return Stream.of(SYNC_DELAY, DISTANCE)
        .map(simulation::eachDelay)
        .anyMatch(each -> Set.copyOf(each).size() > 1);
  }

  /** The sentences that precede an answer; empty if no result has simulated delays. */
  static List<String> sentences(List<BenchResult> results) {
    List<Optional<String>> delays = results.stream().map(Simulation::of).toList();
    if (Set.copyOf(delays).size() == 1) {
      return delays.get(0).map(common -> "Simulated: " + common + ".").stream().toList();
    }
    List<String> names = SideNames.of(results);
    return IntStream.range(0, results.size())
        .filter(i -> delays.get(i).isPresent())
        .mapToObj(
            i ->
                "Simulated "
                    + SideNames.within(names.get(i))
                    + ": "
                    + delays.get(i).orElseThrow()
                    + ".")
        .toList();
  }

  /** The members that a setting delays more than others, or else all; empty if it delays none. */
  private Optional<String> slowest(String key) {
    List<Duration> each = eachDelay(key);
    if (each.stream().allMatch(Duration::isZero)) {
      return Optional.empty();
    }
    Duration least = each.stream().min(Duration::compareTo).orElseThrow();
    List<Integer> slow =
        IntStream.rangeClosed(1, members)
            .filter(one -> !each.get(one - 1).equals(least))
            .boxed()
            .toList();
    return Optional.of(slow.isEmpty() ? "all members" : names(slow));
  }

  private List<Duration> eachDelay(String key) {
    return IntStream.rangeClosed(1, members).mapToObj(delays(key)::of).toList();
  }

  private static String names(List<Integer> numbers) {
    int first = numbers.get(0);
    int last = numbers.get(numbers.size() - 1);
    return numbers.size() > 2 && last - first + 1 == numbers.size()
        ? "m" + first + " to m" + last
        : Words.list(numbers.stream().map(number -> "m" + number).toList());
  }

  /** A result stores the settings in the syntax of {@code -p}, separated by spaces. */
  private MemberDelays delays(String key) {
    try {
      return new MemberDelays(
          Stream.of(settings.split(" "))
              .filter(setting -> setting.startsWith(key + "="))
              .flatMap(setting -> Stream.of(setting.substring(key.length() + 1).split(",")))
              .map(MemberDelays.Entry::parse)
              .toList());
    } catch (IllegalArgumentException e) {
      // a result from another release must still open, and its caveats quote the settings
      return MemberDelays.NONE;
    }
  }
}
