package org.etcdbench.core.driver;

import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.util.GeneratorCpus;

/**
 * Chooses the number of event loops for a load. Fewer, busier loops cost less per request, because
 * each iteration serves several connections.
 */
public final class EventLoops {
  /** A third of a loop's maximum request rate, at one socket write per request. */
  private static final double PER_SEC = 10_000;

  /**
   * A closed load has no limit on its rate. One client can send over 8,000 serializable reads per
   * second, so a loop is safe with this many.
   */
  private static final int CLIENTS_PER_LOOP = 2;

  /** The typical request rate of one client, for the cost of large payloads and of events. */
  private static final double CLIENT_PER_SEC = 500;

  /** The payload size whose transfer costs as much as one request. */
  private static final double BYTES = 16 << 10;

  private static final int MAX_LOOPS = 16;

  private EventLoops() {}

  /**
   * The number of event loops that the scenario needs, up to a limit.
   *
   * @param rangeBytes the measured size of a response with existing keys
   */
  static int of(Scenario scenario, OptionalLong rangeBytes, int max) {
    List<Scenario> kinds = scenario.kinds();
    double requestsPerSec = 0;
    for (int i = 0; i < kinds.size(); i++) {
      Scenario kind = kinds.get(i);
      double perSec =
          kind.load() instanceof OpenLoad open
              ? open.peakPerSec()
              : scenario.clients().orElseThrow() * CLIENT_PER_SEC * share(scenario, i);
      requestsPerSec += perSec * (1 + bytes(kind, rangeBytes) / BYTES);
    }
    double needed = requestsPerSec * (1 + scenario.eventsPerWrite()) / PER_SEC;
    double forClients = (double) scenario.clients().orElse(0) / CLIENTS_PER_LOOP;
    return (int) Math.max(1, Math.min(max, Math.ceil(Math.max(needed, forClients))));
  }

  /** The most event loops that the scenario's own driver starts. */
  public static int atMost(Scenario scenario, boolean besideMembers) {
    int max = max(besideMembers);
    // the size of a response with existing keys is measured later
    boolean sized = scenario.kinds().stream().allMatch(kind -> kind.data().existing() == null);
    return sized ? of(scenario, OptionalLong.empty(), max) : max;
  }

  /** The maximum number of event loops for this process. */
  public static int max(boolean besideMembers) {
    return max(GeneratorCpus.ofMachine(), GeneratorCpus.ownCores(), besideMembers);
  }

  /** One loop per dedicated core; otherwise half the CPUs, or a quarter if members share them. */
  static int max(int cpus, OptionalInt ownCores, boolean besideMembers) {
    return Math.max(1, Math.min(MAX_LOOPS, ownCores.orElse(cpus / (besideMembers ? 4 : 2))));
  }

  private static double bytes(Scenario kind, OptionalLong rangeBytes) {
    if (kind.data().existing() != null && rangeBytes.isPresent()) {
      return rangeBytes.getAsLong();
    }
    long keys = kind.operation().coversAllKeys() ? kind.data().keySpace() : kind.listed().orElse(1);
    return (double) keys * kind.data().valueSizeBytes();
  }

  private static double share(Scenario scenario, int kind) {
    return scenario.mixed().map(mix -> mix.share(mix.calls().get(kind))).orElse(1.0);
  }
}
