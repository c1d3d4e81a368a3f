package org.etcdbench.cluster.cpu;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.etcdbench.cluster.cpu.CoreClaims.Use;

/**
 * The cores that a job takes.
 *
 * @param members the best first
 * @param generator the cores that the generator keeps, whatever other jobs take later
 */
record CoreChoice(List<Core> members, List<Core> generator) {

  /** Two ticks of the shortest sample. Kernel threads and timers stay below this. */
  private static final double IDLE_LIMIT_PCT = 10;

  /** A job may be between two runs, so a claim counts for more than any load. */
  private static final Comparator<Core> BEST_FIRST =
      Comparator.comparing(Core::use).thenComparingDouble(Core::notablePct);

  private static final Comparator<Core> BY_NUMBER =
      Comparator.comparing(core -> core.threads().get(0));

  /**
   * A core, as it was before this job claimed it.
   *
   * @param othersPct the use of its threads by other processes, in percent of one CPU
   */
  record Core(List<Integer> threads, Use use, double othersPct) {
    private double notablePct() {
      return othersPct > IDLE_LIMIT_PCT ? othersPct : 0;
    }
  }

  /**
   * Takes the best cores for members, and the next best for the generator. Among equal ones,
   * members get the last, and the generator the first, which handle interrupts.
   */
  static CoreChoice of(
      List<List<Integer>> cores,
      CoreLoad load,
      Function<List<Integer>, Use> claims,
      int forMembers,
      int forGenerator) {
    List<Core> ranked =
        cores.stream()
            .map(threads -> new Core(threads, claims.apply(threads), load.pct(threads)))
            .sorted(BEST_FIRST.thenComparing(BY_NUMBER.reversed()))
            .toList();
    return new CoreChoice(
        ranked.subList(0, forMembers),
        ranked.stream()
            .skip(forMembers)
            .sorted(BEST_FIRST.thenComparing(BY_NUMBER))
            .limit(forGenerator)
            .toList());
  }

  /** The members' cores in the order of their slots. Only the largest clusters get the worst. */
  List<List<Integer>> inSlotOrder() {
    return members.stream().sorted(BEST_FIRST.thenComparing(BY_NUMBER)).map(Core::threads).toList();
  }

  /** Empty if all cores were idle and unclaimed. */
  Optional<CoreShortage> shortage() {
    List<Core> all = Stream.concat(members.stream(), generator.stream()).toList();
    long claimed = all.stream().filter(core -> core.use() != Use.NONE).count();
    long busy =
        all.stream().filter(core -> core.use() == Use.NONE && core.notablePct() > 0).count();
    return busy + claimed == 0
        ? Optional.empty()
        : Optional.of(new CoreShortage(all.size(), (int) busy, (int) claimed));
  }
}
