package org.etcdbench.report.summary;

import static org.etcdbench.core.util.Units.BYTES_PER_MIB;
import static org.etcdbench.core.util.Units.MS_PER_S;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.etcdbench.core.result.StorageRun;
import org.etcdbench.core.result.StorageRun.Kind;
import org.etcdbench.core.result.StorageRun.Memory;
import org.etcdbench.core.result.StorageRun.Phase;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.metric.Metrics;

/**
 * The figures of a run that depend on the size of the database. Less is better, except for space.
 */
public enum StorageFigure {
  /** The size that the members reported at the start. */
  SIZE("Size reached", Unit.MIB),
  /** The median write latency between events. */
  WRITE_P50("Write median", Unit.MS),
  /** The p99 write latency between events. */
  WRITE_P99("Write p99", Unit.MS),
  /** The median read latency between events. */
  READ_P50("Read median", Unit.MS),
  /** The p99 read latency between events. */
  READ_P99("Read p99", Unit.MS),
  /** The median duration of an unpaged list. */
  LIST_TIME("List time", Unit.MS),
  /** The p99 latency of the load's slowest operation during unpaged lists. */
  LIST_P99("p99 during lists", Unit.MS),
  /** The median duration of a paged list, including all pages. */
  PAGED_LIST_TIME("Paged list time", Unit.MS),
  /** The p99 latency of the load's slowest operation during paged lists. */
  PAGED_LIST_P99("p99 during paged lists", Unit.MS),
  /** The time from process start to the member's first response. */
  RESTART_TIME("Restart time", Unit.SECONDS),
  /** The time from the start of a new member until it has all data. */
  CATCH_UP_TIME("Catch-up time", Unit.SECONDS),
  /** The time until the last member finishes compacting. */
  COMPACTION_TIME("Compaction time", Unit.SECONDS),
  /** The p99 latency of the load's slowest operation during compaction. */
  COMPACTION_P99("p99 during compaction", Unit.MS),
  /** The time to defragment one member. */
  DEFRAGMENTATION_TIME("Defragmentation time", Unit.SECONDS),
  /** The time during which the defragmented member served no requests. */
  BLOCKED_TIME("Member blocked", Unit.SECONDS),
  /** The space that defragmentation freed. */
  RECOVERED("Space recovered", Unit.MIB),
  /** The highest resident memory of any member. */
  RESIDENT("Peak memory", Unit.MIB),
  /** The peak memory held by the Go runtime. */
  HEAP("Peak heap", Unit.MIB),
  /** The peak file-mapped memory, which the kernel can reclaim. */
  MAPPED("Peak mapped", Unit.MIB);

  private final String label;
  private final Unit unit;

  StorageFigure(String label, Unit unit) {
    this.label = label;
    this.unit = unit;
  }

  /** The unit of a storage figure. */
  public enum Unit {
    MS("ms"),
    SECONDS("s"),
    MIB("MiB");

    private final String symbol;

    Unit(String symbol) {
      this.symbol = symbol;
    }

    public String symbol() {
      return symbol;
    }

    /** Formats a value without its unit. */
    public String number(double value) {
      return this == MIB
          ? Units.number(Math.rint(value))
          : this == SECONDS && value < 1 ? Units.fixed(value, 1) : Units.ms(value);
    }

    /** Formats a value with a unit that suits its magnitude. */
    public String text(double value) {
      return switch (this) {
        case MS -> Units.time(value);
        case SECONDS -> number(value) + " s";
        case MIB -> Units.bytes(Math.round(value * BYTES_PER_MIB));
      };
    }
  }

  /** The display name. */
  public String label() {
    return label;
  }

  public Unit unit() {
    return unit;
  }

  /** The machine-readable name, including the unit: {@code restart_time_seconds}. */
  public String key() {
    return (name() + "_" + unit.name()).toLowerCase(Locale.ROOT);
  }

  /** Whether the figure measures performance rather than the amount of data. */
  public boolean performance() {
    return this != SIZE && this != RECOVERED;
  }

  /** The figure's value in a run; empty if the event did not run or had too few requests. */
  public OptionalDouble of(StorageRun run) {
    return switch (this) {
      case SIZE -> OptionalDouble.of(run.sizeBytes() / BYTES_PER_MIB);
      case WRITE_P50 -> latency(run, Kind.STEADY, Operation::writes, Slo.Figure.P50);
      case WRITE_P99 -> latency(run, Kind.STEADY, Operation::writes, Slo.Figure.P99);
      case READ_P50 -> latency(run, Kind.STEADY, one -> !one.writes(), Slo.Figure.P50);
      case READ_P99 -> latency(run, Kind.STEADY, one -> !one.writes(), Slo.Figure.P99);
      case LIST_TIME -> worst(run, Kind.LIST, phase -> phase.workSeconds() * MS_PER_S);
      case LIST_P99 -> latency(run, Kind.LIST, any -> true, Slo.Figure.P99);
      case PAGED_LIST_TIME -> worst(run, Kind.PAGED_LIST, phase -> phase.workSeconds() * MS_PER_S);
      case PAGED_LIST_P99 -> latency(run, Kind.PAGED_LIST, any -> true, Slo.Figure.P99);
      case RESTART_TIME -> worst(run, Kind.RESTART, Phase::workSeconds);
      case CATCH_UP_TIME -> worst(run, Kind.JOIN, Phase::workSeconds);
      case COMPACTION_TIME -> worst(run, Kind.COMPACTION, Phase::workSeconds);
      case COMPACTION_P99 -> latency(run, Kind.COMPACTION, any -> true, Slo.Figure.P99);
      case DEFRAGMENTATION_TIME -> worst(run, Kind.DEFRAGMENTATION, Phase::workSeconds);
      case BLOCKED_TIME ->
          phases(run, Kind.DEFRAGMENTATION)
              .flatMap(phase -> Stream.ofNullable(phase.blockedSeconds()))
              .mapToDouble(Double::doubleValue)
              .max();
      case RECOVERED ->
          phases(run, Kind.DEFRAGMENTATION)
              .flatMap(phase -> Stream.ofNullable(phase.bytes()))
              .mapToDouble(bytes -> bytes / BYTES_PER_MIB)
              .max();
      case RESIDENT -> memory(run, Memory::residentBytes);
      case HEAP -> memory(run, Memory::heapBytes);
      case MAPPED -> memory(run, Memory::mappedBytes);
    };
  }

  /** A response time; empty if too few requests lie beyond that percentile. */
  static Optional<Double> supported(StorageRun.Requests requests, Slo.Figure figure) {
    return Optional.ofNullable(requests.responseMs().get(figure))
        .filter(ms -> requests.ok() >= Metrics.byName(figure.metric()).leastOk());
  }

  private static Stream<Phase> phases(StorageRun run, Kind kind) {
    return run.phases().stream().filter(phase -> phase.kind() == kind);
  }

  private static OptionalDouble worst(StorageRun run, Kind kind, ToDoubleFunction<Phase> value) {
    return phases(run, kind).mapToDouble(value).max();
  }

  private static OptionalDouble latency(
      StorageRun run, Kind kind, Predicate<Operation> which, Slo.Figure figure) {
    List<Optional<Double>> each =
        phases(run, kind)
            .flatMap(phase -> phase.requests().stream())
            .filter(requests -> which.test(requests.operation()))
            .map(requests -> supported(requests, figure))
            .toList();
    // the operation without a figure may be the slowest
    return each.stream().allMatch(Optional::isPresent)
        ? each.stream().mapToDouble(Optional::orElseThrow).max()
        : OptionalDouble.empty();
  }

  private static OptionalDouble memory(StorageRun run, ToLongFunction<Memory> bytes) {
    return run.memory().stream()
        .mapToDouble(member -> bytes.applyAsLong(member) / BYTES_PER_MIB)
        .max();
  }
}
