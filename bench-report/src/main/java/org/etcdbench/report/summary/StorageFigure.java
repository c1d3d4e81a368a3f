package org.etcdbench.report.summary;

import static org.etcdbench.core.internal.Units.BYTES_PER_MIB;
import static org.etcdbench.core.internal.Units.MS_PER_S;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.etcdbench.core.internal.Units;
import org.etcdbench.core.result.StorageRun;
import org.etcdbench.core.result.StorageRun.Kind;
import org.etcdbench.core.result.StorageRun.Memory;
import org.etcdbench.core.result.StorageRun.Phase;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.report.metric.Metrics;

/**
 * The figures of a run that depend on the size of the database. Less is better, except for space.
 */
public enum StorageFigure {
  /** The size that the members reported at the start. */
  SIZE("Size reached", Unit.MIB),
  /** Without an event. */
  WRITE_P50("Write median", Unit.MS),
  /** Without an event. */
  WRITE_P99("Write p99", Unit.MS),
  /** Without an event. */
  READ_P50("Read median", Unit.MS),
  /** Without an event. */
  READ_P99("Read p99", Unit.MS),
  /** Of the median list. */
  LIST_TIME("List time", Unit.MS),
  /** Of the load's slowest operation. */
  LIST_P99("p99 during lists", Unit.MS),
  /** Of the median list, with all its pages. */
  PAGED_LIST_TIME("Paged list time", Unit.MS),
  /** Of the load's slowest operation. */
  PAGED_LIST_P99("p99 during paged lists", Unit.MS),
  /** From the start of the process to its first response. */
  RESTART_TIME("Restart time", Unit.SECONDS),
  /** From the start of a new member until it has all data. */
  CATCH_UP_TIME("Catch-up time", Unit.SECONDS),
  /** Until the last member has finished. */
  COMPACTION_TIME("Compaction time", Unit.SECONDS),
  /** Of the load's slowest operation. */
  COMPACTION_P99("p99 during compaction", Unit.MS),
  /** Of one member. */
  DEFRAGMENTATION_TIME("Defragmentation time", Unit.SECONDS),
  /** In which the defragmented member served no request. */
  BLOCKED_TIME("Member blocked", Unit.SECONDS),
  /** By the defragmentation. */
  RECOVERED("Space recovered", Unit.MIB),
  /** The peak of the member that had the most. */
  RESIDENT("Peak memory", Unit.MIB),
  /** The part of it that the Go runtime holds. */
  HEAP("Peak heap", Unit.MIB),
  /** The part of it that the kernel can reclaim. */
  MAPPED("Peak mapped", Unit.MIB);

  private final String label;
  private final Unit unit;

  StorageFigure(String label, Unit unit) {
    this.label = label;
    this.unit = unit;
  }

  /** What a figure is measured in. */
  public enum Unit {
    /** Milliseconds. */
    MS("ms"),
    /** Seconds. */
    SECONDS("s"),
    /** Mebibytes. */
    MIB("MiB");

    private final String symbol;

    Unit(String symbol) {
      this.symbol = symbol;
    }

    /** As it follows a number. */
    public String symbol() {
      return symbol;
    }

    /** A value without the symbol. */
    public String number(double value) {
      return this == MIB
          ? Units.number(Math.rint(value))
          : this == SECONDS && value < 1
              ? String.format(Locale.ROOT, "%.1f", value)
              : Units.ms(value);
    }

    /** A value with the symbol that fits it. */
    String text(double value) {
      return switch (this) {
        case MS -> Units.time(value);
        case SECONDS -> number(value) + " s";
        case MIB -> Units.bytes(Math.round(value * BYTES_PER_MIB));
      };
    }
  }

  /** Its name for people. */
  public String label() {
    return label;
  }

  /** Its unit. */
  public Unit unit() {
    return unit;
  }

  /** Its name for scripts, with its unit: {@code restart_time_seconds}. */
  public String key() {
    return (name() + "_" + unit.name()).toLowerCase(Locale.ROOT);
  }

  /** Whether it says how a configuration performs, and not just what data it was given. */
  boolean performance() {
    return this != SIZE && this != RECOVERED;
  }

  /** Its value in a run; empty if the event did not run, or too few requests support it. */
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
