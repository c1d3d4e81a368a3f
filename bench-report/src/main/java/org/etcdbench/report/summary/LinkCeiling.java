package org.etcdbench.report.summary;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.scenario.Data;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.util.Units;
import org.etcdbench.core.util.Words;
import org.etcdbench.report.util.LeaderLink;

/** The write rates that a real network would allow, which members on one machine never meet. */
public final class LinkCeiling {
  /** 1 Gbit/s, which etcd's hardware recommendations consider enough for common deployments. */
  private static final double LINK_BYTES_PER_SEC = 125e6;

  /** About what three members on good hardware serve, according to etcd's page on performance. */
  private static final double ATTAINABLE_PER_SEC = 30_000;

  /** A fixed rate that takes this share of the link leaves little for bursts, reads and watches. */
  private static final double NOTABLE_SHARE = 0.5;

  private LinkCeiling() {}

  /**
   * The ceiling of each size for the largest writes; empty if the link is unlikely to limit any
   * test.
   *
   * @param sizes at least two, the baseline first
   */
  public static Optional<String> sentence(List<Scenario> tests, List<Integer> sizes) {
    return tests.stream()
        .filter(
            test ->
                test.mixed().isEmpty()
                    && test.writes()
                    && ScenarioKey.VALUE_SIZE.of(test).isPresent())
        .filter(test -> canLimit(test, perSec(test, Collections.max(sizes))))
        .max(Comparator.comparingDouble(LinkCeiling::bytes))
        .map(test -> describe(test, sizes.stream().filter(size -> size > 1).toList()));
  }

  private static boolean canLimit(Scenario test, double ceilingPerSec) {
    return test.load() instanceof OpenLoad open
        ? open.warmupPerSec() > NOTABLE_SHARE * ceilingPerSec
        : ceilingPerSec < ATTAINABLE_PER_SEC;
  }

  private static String describe(Scenario test, List<Integer> sizes) {
    int base = sizes.get(0);
    List<String> ceilings = new ArrayList<>();
    ceilings.add(
        rounded(perSec(test, base))
            + " writes/s of "
            + Units.bytes(Math.round(test.data().keysPerWrite() * test.data().meanValueBytes()))
            + " with "
            + Units.count(base, "member"));
    for (int size : sizes.subList(1, sizes.size())) {
      double ratio = perSec(test, size) / perSec(test, base);
      ceilings.add(
          rounded(perSec(test, size)) + " with " + size + " (" + Units.change(ratio) + ")");
    }
    return "Calculated, not measured: a leader's link of 1 Gbit/s carries at most "
        + Words.list(ceilings)
        + ".";
  }

  private static double perSec(Scenario test, int members) {
    return LeaderLink.writesPerSec(LINK_BYTES_PER_SEC, members, bytes(test));
  }

  private static double bytes(Scenario test) {
    Data data = test.data();
    return data.keysPerWrite() * (data.keySizeBytes() + data.meanValueBytes());
  }

  private static String rounded(double perSec) {
    return Units.number(new BigDecimal(perSec).round(new MathContext(3)).doubleValue());
  }
}
