package org.etcdbench.cluster.local;

import java.util.List;
import org.junit.jupiter.api.condition.OS;

/** The guards that this system has, for parameterized tests. */
final class DeathGuards {
  static final String HERE = "org.etcdbench.cluster.local.DeathGuards#here";

  private DeathGuards() {}

  static List<DeathGuard> here() {
    return OS.LINUX.isCurrentOs() ? List.of(DeathGuard.values()) : List.of(DeathGuard.PIPE);
  }
}
