package org.etcdbench.report.quorum;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.etcdbench.report.compare.Comparison;

/**
 * The mean latency through each member, in a test of writes over all members at a fixed rate.
 *
 * @param group the index of the row's group in the comparison
 * @param reads the probe's; empty unless it reached every member
 * @param slowMembers see {@link MeasuredClients#slowMembers}
 * @param correctsDistance see {@link MeasuredClients#correctsDistance}
 */
public record MemberClients(
    int group,
    Comparison.Row row,
    MemberMeans writes,
    Optional<MemberMeans> reads,
    List<String> slowMembers,
    boolean correctsDistance) {

  /** One for each such test. A CPU quota pauses members at random, so its tests are left out. */
  public static List<MemberClients> of(Comparison comparison) {
    List<MemberClients> tests = new ArrayList<>();
    for (int i = 0; i < comparison.groups().size(); i++) {
      for (Comparison.Row row : comparison.groups().get(i).rows()) {
        of(i, row).ifPresent(tests::add);
      }
    }
    return tests;
  }

  private static Optional<MemberClients> of(int group, Comparison.Row row) {
    return MeasuredClients.of(row.result())
        .filter(any -> !row.result().throttled())
        .flatMap(
            clients ->
                clients
                    .writes()
                    .map(
                        writes ->
                            new MemberClients(
                                group,
                                row,
                                writes,
                                clients.reads(),
                                clients.slowMembers(),
                                clients.correctsDistance())));
  }
}
