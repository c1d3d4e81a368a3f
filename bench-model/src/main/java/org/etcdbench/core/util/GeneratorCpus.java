package org.etcdbench.core.util;

import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * The CPUs of this process. The JVM derives {@link Runtime#availableProcessors} from the current
 * affinity, so it no longer counts the machine's CPUs once the generator has left some to members.
 * The state is static because affinity applies to the whole process.
 */
public final class GeneratorCpus {
  private record Pinned(int machineCpus, int ownCores) {}

  private static volatile @Nullable Pinned pinned;

  private GeneratorCpus() {}

  /** The logical CPUs that the generator and managed members may use together. */
  public static int ofMachine() {
    Pinned now = pinned;
    return now == null ? Runtime.getRuntime().availableProcessors() : now.machineCpus();
  }

  /** The physical cores that the generator has to itself; empty if it is not pinned. */
  public static OptionalInt ownCores() {
    Pinned now = pinned;
    return now == null ? OptionalInt.empty() : OptionalInt.of(now.ownCores());
  }

  /**
   * Records that the generator is about to be pinned. Call this before the affinity changes.
   *
   * @return false if it is pinned already
   */
  public static synchronized boolean pin(int ownCores) {
    if (pinned != null) {
      return false;
    }
    pinned = new Pinned(Runtime.getRuntime().availableProcessors(), ownCores);
    return true;
  }

  /** Records that the original affinity has been restored. */
  public static synchronized void unpin() {
    pinned = null;
  }
}
