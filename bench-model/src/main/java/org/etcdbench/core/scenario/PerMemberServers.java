package org.etcdbench.core.scenario;

import java.util.Optional;

/** The settings that follow the cluster size if each member has its own API server. */
public final class PerMemberServers {
  /** The value of {@code api-servers} that selects this layout. */
  public static final String VALUE = "members";

  /** The setting as a profile states it, for messages. */
  public static final String SETTING = "api-servers: " + VALUE;

  private PerMemberServers() {}

  public static boolean in(Scenario test) {
    return test.apiServers().map(ApiServers::perMember).orElse(false);
  }

  /** Whether the key's value depends on the cluster size in this test. */
  public static boolean determine(ScenarioKey key, Scenario test) {
    return in(test)
        && ((key == ScenarioKey.WATCHERS && test.watchers() > 0)
            || (key == ScenarioKey.CONNS && test.load() instanceof OpenLoad));
  }

  /** The key's value in a form that is equal at all sizes of one test. */
  public static Optional<String> atAnySize(ScenarioKey key, Scenario test) {
    return determine(key, test) ? Optional.of(VALUE) : key.of(test);
  }

  /** An open load uses its connections in turn, so each server needs equally many. */
  public static int roundConns(int conns, int servers) {
    return (conns + servers - 1) / servers * servers;
  }

  /** Whether one value of {@code conns} is rounded to the connections of both tests. */
  public static boolean differOnlyByRounding(Scenario one, Scenario other) {
    int fewer = Math.min(one.load().conns(), other.load().conns());
    return roundsTo(fewer, one) && roundsTo(fewer, other);
  }

  private static boolean roundsTo(int conns, Scenario test) {
    return roundConns(conns, test.apiServers().orElseThrow().count()) == test.load().conns();
  }
}
