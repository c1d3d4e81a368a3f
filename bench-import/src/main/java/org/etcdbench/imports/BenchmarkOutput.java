package org.etcdbench.imports;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.imports.benchmark.Flag;
import org.etcdbench.imports.benchmark.Subcommand;
import org.jspecify.annotations.Nullable;

/**
 * The output of one command of etcd's {@code benchmark}.
 *
 * @param consistency from the "bench with" line; null if absent
 * @param parts one summary, or the read and write summaries of {@code txn-mixed}
 */
record BenchmarkOutput(@Nullable String consistency, List<Part> parts) {
  /** Allows for the rate limiter's initial burst of one request, and for rounded times. */
  private static final double RATE_TOLERANCE = 1.1;

  /** Allows for rounded times and for ramp-up, but not for half or twice the clients. */
  private static final double CLIENTS_TOLERANCE = 0.3;

  /** Requests are dropped only after they have waited for at least this long. */
  private static final double LATE_SECONDS = 1;

  BenchmarkOutput {
    parts = List.copyOf(parts);
  }

  /** A summary, with the name of its heading: {@code Read}, {@code Write}, {@code Put}, or none. */
  record Part(String name, Summary summary, RowDraft row) {
    boolean mixed() {
      return name.equals("Read") || name.equals("Write");
    }
  }

  /** Returns why the command cannot have produced this output; empty if it can. */
  Optional<String> contradiction(BenchmarkCall call) {
    Part first = parts.get(0);
    Subcommand subcommand = call.subcommand();
    boolean reads = subcommand == Subcommand.RANGE || subcommand == Subcommand.TXN_MIXED;
    boolean fits =
        switch (subcommand) {
          case TXN_MIXED -> first.mixed();
          case WATCH_GET -> first.name().equals("Get during watch");
          case WATCH_LATENCY -> first.name().equals("Put");
          default -> first.name().isEmpty();
        };
    if (!fits || (consistency != null && !reads)) {
      return Optional.of("benchmark " + subcommand.label() + " prints different output");
    }
    if (consistency != null && !call.consistency().orElse(consistency).equals(consistency)) {
      return Optional.of(
          "its reads are "
              + call.consistency().orElseThrow()
              + ", but the output says "
              + consistency);
    }
    if (subcommand == Subcommand.RANGE && call.arguments().size() > 2) {
      return Optional.of(
          "range takes a key and an end key, but it has " + call.arguments().size() + " arguments");
    }
    return subcommand.label().startsWith("watch") ? Optional.empty() : contradictingFigures(call);
  }

  /** Whether a command that printed an earlier output is likely to have printed this one too. */
  boolean mayRepeat(BenchmarkCall call) {
    OptionalInt clients = call.number(Flag.CLIENTS);
    double busy =
        parts.stream().mapToDouble(part -> part.summary().underWay()).sum() / clients.orElse(1);
    boolean closed =
        clients.isPresent()
            && call.flag(Flag.RATE).equals("0")
            && !call.subcommand().label().startsWith("watch");
    return contradiction(call).isEmpty() && !(closed && Math.abs(busy - 1) > CLIENTS_TOLERANCE);
  }

  private Optional<String> contradictingFigures(BenchmarkCall call) {
    long least = parts.stream().mapToLong(part -> part.summary().minRequests()).sum();
    long most = parts.stream().mapToLong(part -> part.summary().maxRequests()).sum();
    boolean whole = !parts.get(0).mixed() || parts.size() == 2;
    OptionalInt total = call.number(Flag.TOTAL);
    boolean tooFew = total.isPresent() && whole && total.getAsInt() > most && dropped(call) == 0;
    if (tooFew || (total.isPresent() && total.getAsInt() < least)) {
      return Optional.of(
          (call.has(Flag.TOTAL) ? "it has" : "it has the default")
              + " --total="
              + total.getAsInt()
              + ", but the output has "
              + (most >= Integer.MAX_VALUE
                  ? "at least " + least
                  : (least == most ? "" : "about ") + (least + most) / 2)
              + " requests");
    }
    int rate = call.number(Flag.RATE).orElse(0);
    double perSec =
        parts.stream().mapToDouble(part -> part.row().figures().perSec().orElse(0.0)).sum();
    // without a count of requests, the first one is negligible
    double paced = least == 0 ? perSec : perSec * (least - 1) / least;
    return rate > 0 && paced > RATE_TOLERANCE * rate
        ? Optional.of(
            "it has --rate="
                + rate
                + ", but the output has "
                + Math.round(perSec)
                + " requests per second")
        : Optional.empty();
  }

  /**
   * Counts the requests that an overloaded {@code etcd-bench benchmark --rate} did not send. Such a
   * run lasts until the end of its schedule, or is stopped because its requests are late.
   */
  private long dropped(BenchmarkCall call) {
    Part first = parts.get(0);
    int rate = call.number(Flag.RATE).orElse(0);
    if (rate == 0 || !first.name().isEmpty()) {
      return 0;
    }
    Summary summary = first.summary();
    int total = call.number(Flag.TOTAL).orElse(0);
    boolean behind =
        summary.seconds("Total") * RATE_TOLERANCE * rate >= total
            || summary.seconds("Slowest") >= LATE_SECONDS;
    return behind ? Math.max(0, total - summary.maxRequests()) : 0;
  }

  /** Applies a command's settings to the rows, except for the unknown keys. */
  void apply(BenchmarkCall call, List<ScenarioKey> unknown) {
    long dropped = dropped(call);
    if (dropped > 0) {
      String message = dropped + " of " + call.flag(Flag.TOTAL) + " requests were not sent";
      parts.get(0).row().add(new Finding(Finding.Code.OVERLOADED, message));
    }
    for (Part part : parts) {
      BenchmarkSettings.apply(call, part.name().equals("Read"), part.row().scenario());
      unknown.forEach(part.row().scenario()::forget);
      applyConsistency(part);
    }
  }

  /** Applies the settings that can be inferred from the output alone. */
  void applyWithoutCommand() {
    for (Part part : parts) {
      ScenarioDraft scenario = part.row().scenario();
      if (part.mixed()) {
        scenario.put(
            ScenarioKey.OPERATION,
            (part.name().equals("Read") ? Operation.LIST : Operation.PUT).label());
        scenario.put(ScenarioKey.MIX, "txn-mixed");
      } else if (part.name().equals("Put")) {
        scenario.put(ScenarioKey.OPERATION, Operation.PUT.label());
        scenario.addVariant("watch-latency");
      } else if (!part.name().isEmpty()) {
        scenario.put(ScenarioKey.OPERATION, Operation.RANGE.label());
        scenario.put(ScenarioKey.CONSISTENCY, Consistency.SERIALIZABLE.label());
        scenario.addVariant("watch-get");
      } else if (consistency != null) {
        scenario.presumeRange();
      }
      applyConsistency(part);
    }
  }

  private void applyConsistency(Part part) {
    if (consistency != null) {
      part.row().scenario().fill(ScenarioKey.CONSISTENCY, consistency);
    }
  }
}
