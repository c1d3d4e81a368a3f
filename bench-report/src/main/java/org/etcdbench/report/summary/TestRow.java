package org.etcdbench.report.summary;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.util.ComparedFigures;
import org.etcdbench.report.util.Subsets;
import org.etcdbench.report.util.Texts;

/**
 * The measurements of one test, for each value of the compared key.
 *
 * @param name the operation and target, such as {@code Writes to the leader}
 * @param operation such as {@code Writes}
 * @param target {@code leader}, {@code followers}, {@code all}, or a member; empty if unknown
 * @param load such as {@code 100 clients} or {@code 500/s}; empty if unknown or if loads are
 *     compared
 * @param details other distinguishing settings, such as {@code 10000 keys}; usually empty
 * @param open whether the test is judged by latency, as at a fixed rate
 * @param part whether this is one request kind of the preceding mix
 * @param times the verb for a test that measures durations, such as {@code took}; otherwise empty
 * @param figures in the order of the summary's values, some of which may be missing
 * @param marks effects of the test machine on these figures
 * @param quota the CPU quota that etcd-bench set, such as {@code 0.12 CPU per member}; may be empty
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

  /** The full name, such as {@code Writes to the leader, 100 clients}. */
  public String label() {
    return Texts.join(", ", name, load, details);
  }

  /** Returns a copy with at most this many figures. */
  public TestRow withFirstFigures(int max) {
    return new TestRow(
        name,
        operation,
        target,
        load,
        details,
        open,
        part,
        times,
        Subsets.first(figures, max),
        marks,
        quota);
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

  /** The latency in milliseconds, with more digits if they are needed to check a change. */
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

  /** The relevant change: latency for an {@link #open} test, and otherwise throughput. */
  public Change telling(Figures of) {
    return open ? of.latency() : of.throughput();
  }

  /** Whether only some of the figures had a CPU quota, so that its mark belongs to those. */
  public boolean partlyThrottled() {
    return quota.isEmpty() && figures.stream().map(Figures::throttled).distinct().count() > 1;
  }
}
