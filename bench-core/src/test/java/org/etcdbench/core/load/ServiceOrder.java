package org.etcdbench.core.load;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.PrimitiveIterator;
import java.util.SplittableRandom;
import org.etcdbench.core.scenario.Scenario;

/** How a server that handles one request at a time chooses the next one. */
enum ServiceOrder {
  NEWEST_FIRST,
  RANDOM,
  /** Like a Java monitor: all waiting requests, the newest first, before any that arrived since. */
  MONITOR;

  /**
   * A server for exactly this run of an open load. A response time here depends on later arrivals,
   * so these are recorded first.
   */
  KnownServer serving(Scenario load, int run, double perSec) {
    List<Double> arrivalsMs = new ArrayList<>();
    KnownServer recording =
        (connection, nowMs) -> {
          arrivalsMs.add(nowMs);
          return nowMs + 1;
        };
    new SimulatedLoad(load, recording, run, LoadWatch.NONE).run();
    PrimitiveIterator.OfDouble doneMs =
        Arrays.stream(doneMs(arrivalsMs, perSec, new SplittableRandom(run))).iterator();
    return (connection, nowMs) -> doneMs.nextDouble();
  }

  private double[] doneMs(List<Double> arrivalsMs, double perSec, SplittableRandom random) {
    double[] doneMs = new double[arrivalsMs.size()];
    List<Integer> waiting = new ArrayList<>();
    double nowMs = 0;
    int next = 0;
    while (next < doneMs.length || !waiting.isEmpty()) {
      if (waiting.isEmpty()) {
        nowMs = Math.max(nowMs, arrivalsMs.get(next));
      }
      boolean admits = this != MONITOR || waiting.isEmpty();
      while (admits && next < doneMs.length && arrivalsMs.get(next) <= nowMs) {
        waiting.add(next++);
      }
      nowMs += 1000 / perSec;
      int chosen = this == RANDOM ? random.nextInt(waiting.size()) : waiting.size() - 1;
      doneMs[waiting.remove(chosen)] = nowMs;
    }
    return doneMs;
  }
}
