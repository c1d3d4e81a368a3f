package org.etcdbench.report.summary;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.internal.Units;
import org.etcdbench.report.digits.ComparedFigures;

/**
 * What was measured of one test, for each value of the compared key.
 *
 * @param name what is asked of whom: {@code Writes to the leader}
 * @param operation the first half of it: {@code Writes}
 * @param target the other half: {@code leader}, {@code followers}, {@code all}, or a member; empty
 *     where it is not known
 * @param load {@code 100 clients}, {@code 500/s}; empty where it is not known, or what is compared
 * @param details what else tells this test from others: {@code 10000 keys}; mostly empty
 * @param open whether requests came at a rate, so that only their latency tells anything
 * @param part whether it is one kind of the requests of the test before
 * @param times what its response times say of it, where they are what it measures: {@code took};
 *     empty where the rate says more
 * @param figures in the order of the summary's values; of some there may be none
 * @param marks effects of the test machine on these figures
 * @param quota the CPU quota that etcd-bench set, such as {@code 0.12 CPU per member}; empty
 *     without one
 */
public record TestRow(
    String name,
    String operation,
    String target,
    String load,
    String details,
    boolean open,
    boolean part,
    String times,
    List<Figures> figures,
    Set<Mark> marks,
    String quota) {

  public TestRow {
    Objects.requireNonNull(name, "name is null");
    Objects.requireNonNull(operation, "operation is null");
    Objects.requireNonNull(target, "target is null");
    Objects.requireNonNull(load, "load is null");
    Objects.requireNonNull(details, "details is null");
    Objects.requireNonNull(times, "times is null");
    figures = List.copyOf(figures);
    marks = Set.copyOf(marks);
  }

  /** Without a quota. */
  public TestRow(
      String name,
      String operation,
      String target,
      String load,
      String details,
      boolean open,
      boolean part,
      String times,
      List<Figures> figures,
      Set<Mark> marks) {
    this(name, operation, target, load, details, open, part, times, figures, marks, "");
  }

  /** Without marks. */
  public TestRow(
      String name,
      String operation,
      String target,
      String load,
      String details,
      boolean open,
      boolean part,
      String times,
      List<Figures> figures) {
    this(name, operation, target, load, details, open, part, times, figures, Set.of());
  }

  /** All that names it: {@code Writes to the leader, 100 clients}. */
  public String label() {
    return Stream.of(name, load, details)
        .filter(part -> !part.isEmpty())
        .collect(Collectors.joining(", "));
  }

  /** The figures for this value of the compared key. */
  public Optional<Figures> of(String value) {
    return figures.stream().filter(one -> one.value().equals(value)).findFirst();
  }

  /** Requests per second as text, with more digits if they are needed to check a change. */
  public String rateText(Figures of) {
    return !open && checkable(of)
        ? ComparedFigures.rates(all(Figures::perSec)).get(figures.indexOf(of))
        : Units.number(of.perSec());
  }

  /** The summary's latency in milliseconds, likewise. */
  public String latencyText(Figures of) {
    return open && checkable(of)
        ? ComparedFigures.ms(all(Figures::latencyMs)).get(figures.indexOf(of))
        : Units.ms(of.latencyMs());
  }

  private boolean checkable(Figures of) {
    boolean sameLoad =
        figures.stream().map(one -> Units.number(one.offeredPerSec())).distinct().count() == 1;
    return sameLoad
        && figures.contains(of)
        && figures.stream().map(this::telling).anyMatch(Change::printedAsNumber);
  }

  private double[] all(ToDoubleFunction<Figures> figure) {
    return figures.stream().mapToDouble(figure).toArray();
  }

  /** What tells most of it: the change of the latency at a rate, else of the throughput. */
  public Change telling(Figures of) {
    return open ? of.latency() : of.throughput();
  }
}
