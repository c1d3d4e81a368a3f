package org.etcdbench.core.capacity;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import org.etcdbench.core.result.TrialVerdict;

/**
 * Derives a verdict for each rate from all trials. More load never makes a cluster faster, so a
 * higher rate that looks better than a lower one is pooled with it (isotonic regression by pooling
 * adjacent violators, Ayer et al. 1955). A rate therefore cannot pass merely because no stall
 * occurred during its trial.
 */
final class Assessment {
  private final List<Criterion> criteria;

  Assessment(List<Criterion> criteria) {
    this.criteria = criteria;
  }

  /** Adjacent rates whose results differ only by chance. */
  private record Pool(int rates, Lateness seen) {}

  /**
   * Computes the capacity bounds.
   *
   * @param rates in ascending order
   */
  Bounds bounds(Collection<RateEvidence> rates) {
    List<RateEvidence> steady = rates.stream().filter(rate -> !rate.overloaded()).toList();
    List<TrialVerdict> verdicts = verdicts(steady);
    RateEvidence fails = rates.stream().filter(RateEvidence::overloaded).findFirst().orElse(null);
    for (int i = steady.size() - 1; i >= 0; i--) {
      boolean lower = fails == null || steady.get(i).perSec() < fails.perSec();
      if (lower && verdicts.get(i) == TrialVerdict.FAILS) {
        fails = steady.get(i);
      }
    }
    RateEvidence holds = null;
    for (int i = 0; i < steady.size(); i++) {
      if (fails != null && steady.get(i).perSec() >= fails.perSec()) {
        break;
      }
      // one overload may be chance, but so may the pass that followed it
      if (verdicts.get(i) == TrialVerdict.HOLDS && steady.get(i).overloads() == 0) {
        holds = steady.get(i);
      }
    }
    return new Bounds(holds, fails);
  }

  private List<TrialVerdict> verdicts(List<RateEvidence> rates) {
    List<List<TrialVerdict>> byCriterion = new ArrayList<>();
    for (int i = 0; i < criteria.size(); i++) {
      int index = i;
      byCriterion.add(
          verdicts(
              criteria.get(i), rates.stream().map(rate -> rate.lateness().get(index)).toList()));
    }
    List<TrialVerdict> all = new ArrayList<>();
    for (int i = 0; i < rates.size(); i++) {
      int index = i;
      all.add(TrialVerdict.all(byCriterion.stream().map(verdicts -> verdicts.get(index)).toList()));
    }
    return all;
  }

  private static List<TrialVerdict> verdicts(Criterion criterion, List<Lateness> rates) {
    List<TrialVerdict> verdicts = new ArrayList<>();
    Lateness lower = Lateness.NONE;
    for (Pool pool : pools(rates)) {
      List<Lateness> members = rates.subList(verdicts.size(), verdicts.size() + pool.rates());
      for (int i = 0; i < members.size(); i++) {
        // only this rate and higher ones are evidence that this rate passes
        Lateness here = members.stream().skip(i).reduce(Lateness.NONE, Lateness::plus);
        TrialVerdict verdict = pool.seen().verdict(criterion, lower);
        boolean early = verdict == TrialVerdict.HOLDS && !here.hasSeen(lower, criterion);
        verdicts.add(early ? TrialVerdict.UNDECIDED : verdict);
        lower = lower.plus(members.get(i));
      }
    }
    return verdicts;
  }

  private static Collection<Pool> pools(List<Lateness> rates) {
    Deque<Pool> pools = new ArrayDeque<>();
    for (Lateness rate : rates) {
      Pool pool = new Pool(1, rate);
      while (!pools.isEmpty() && pools.getLast().seen().share() > pool.seen().share()) {
        Pool lower = pools.removeLast();
        pool = new Pool(lower.rates() + pool.rates(), lower.seen().plus(pool.seen()));
      }
      pools.addLast(pool);
    }
    return pools;
  }
}
