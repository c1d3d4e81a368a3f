package org.etcdbench.cli.benchmark;

import com.google.common.collect.Comparators;
import com.google.common.math.LongMath;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.setting.NestedSettings;
import org.etcdbench.core.scenario.setting.Setting;
import org.etcdbench.core.scenario.setting.Settings;
import org.etcdbench.core.util.Units;
import org.etcdbench.imports.benchmark.Flag;
import org.etcdbench.imports.benchmark.Subcommand;

/** Translates the flags that say where requests go, how fast and how many. */
record LoadFlags(Arguments arguments, Setup setup, Consumer<String> notes) {
  static final long MAX_TOTAL = IterationLength.Requests.MOST;
  static final long MAX_RATE = 10_000_000;

  /** The longest measurement of profiles/quick.yaml; it spans several garbage collections. */
  private static final Duration COMPARED_TIME = Duration.ofMillis(3500);

  /** Adds the target, the load and the length to a test. */
  void addTo(Map<Setting<?>, Object> test) {
    addTo(test, Duration.ZERO);
  }

  /** Like {@link #addTo(Map)}, with the least time for which a comparison of sizes measures. */
  void addTo(Map<Setting<?>, Object> test, Duration leastCompared) {
    long conns = arguments.number(Flag.CONNS, 1, ClosedLoad.MAX);
    long clients = arguments.number(Flag.CLIENTS, 1, ClosedLoad.MAX);
    Flag rateFlag = arguments.subcommand() == Subcommand.WATCH ? Flag.PUT_RATE : Flag.RATE;
    long rate =
        rateFlag.appliesTo(arguments.subcommand()) ? arguments.number(rateFlag, 0, MAX_RATE) : 0;
    long used = Math.min(conns, clients);
    addTarget(test, used);
    if (conns > clients) {
      notes.accept(
          "Only "
              + used
              + " of the "
              + conns
              + " connections can be busy, because --clients is "
              + clients);
    }
    if (rate == 0) {
      addClosed(test, conns, clients, leastCompared);
      return;
    }
    addRate(test, totalFlag(), rate);
    test.put(Settings.CONNS, used);
    test.put(Settings.MAX_IN_FLIGHT, clients);
  }

  private Flag totalFlag() {
    return arguments.subcommand() == Subcommand.WATCH ? Flag.PUT_TOTAL : Flag.TOTAL;
  }

  void addTarget(Map<Setting<?>, Object> test, long conns) {
    boolean leader = arguments.isSet(Flag.TARGET_LEADER);
    if (!leader && conns == 1 && !setup.existing()) {
      notes.accept(
          "The connection goes to the leader, because a fixed member would lead in only some runs");
      leader = true;
    }
    if (!leader && setup.existing() && conns < setup.endpoints()) {
      notes.accept(
          "Only the first "
              + (conns == 1 ? "endpoint gets" : conns + " endpoints get")
              + " requests, as in the original before etcd 3.7; add --conns="
              + setup.endpoints()
              + " and as many --clients to use all");
    }
    test.put(Settings.TARGET, leader ? "leader" : "all");
  }

  void addClosed(Map<Setting<?>, Object> test, long conns, long clients, Duration leastCompared) {
    long total = arguments.number(totalFlag(), 1, MAX_TOTAL);
    test.put(Settings.LOAD, conns + "/" + clients);
    if (conns > clients) {
      test.put(Settings.IDLE_CONNS, "true");
    }
    if (setup.compares()) {
      Duration time = Comparators.max(COMPARED_TIME, leastCompared);
      notes.accept(
          "Each run measures for "
              + BigDecimal.valueOf(time.toMillis(), 3).stripTrailingZeros().toPlainString()
              + " s after a warm-up, instead of "
              + totalFlag().option()
              + " requests, so that the sizes can be loaded at the same time");
      test.put(NestedSettings.MEASUREMENT, length("time", Durations.format(time)));
      return;
    }
    if (total < clients) {
      notes.accept(
          "Only "
              + total
              + " of the "
              + clients
              + " clients send a request, because "
              + totalFlag().option()
              + " is "
              + total);
    }
    test.put(NestedSettings.MEASUREMENT, length("total", Long.toString(total)));
  }

  /** The original skips the requests that it cannot send in time, which hides a stall. */
  void addRate(Map<Setting<?>, Object> test, Flag totalFlag, long rate) {
    long total = arguments.number(totalFlag, 1, MAX_TOTAL);
    Duration time = Duration.ofMillis(LongMath.divide(total * 1000, rate, RoundingMode.CEILING));
    if (time.compareTo(IterationLength.Time.SHORTEST) < 0 || time.compareTo(Plan.LONGEST_RUN) > 0) {
      throw new UsageException(
          totalFlag.option()
              + " divided by the rate must be between "
              + Durations.format(IterationLength.Time.SHORTEST)
              + " and "
              + Durations.format(Plan.LONGEST_RUN)
              + ", got: "
              + Durations.format(time));
    }
    test.put(Settings.RATE, rate);
    test.put(NestedSettings.MEASUREMENT, length("time", Durations.format(time)));
    notes.accept(
        totalFlag.option()
            + " becomes "
            + Durations.format(time)
            + " at "
            + Units.number(rate)
            + " requests/s. Unlike in the original, latency includes the time for which a request is overdue");
  }

  private static String length(String key, String value) {
    return "{ iterations: 1, " + key + ": " + value + " }";
  }
}
