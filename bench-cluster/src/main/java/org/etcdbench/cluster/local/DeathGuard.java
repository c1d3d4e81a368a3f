package org.etcdbench.cluster.local;

import java.util.ArrayList;
import java.util.List;

/** Ensures that a member exits even if this process is killed. */
enum DeathGuard implements ProcessLifetime {
  /**
   * The kernel kills the member when its parent thread exits (Linux, {@code prctl(2)}
   * PR_SET_PDEATHSIG). A separate session shields it from Ctrl-C, so that the run can shut down
   * cleanly.
   */
  KERNEL("setsid", "setpriv", "--pdeathsig", "KILL", "--"),

  /**
   * A shell holds the other end of a pipe from this process; when the pipe breaks it kills the
   * member. Works on every Unix.
   */
  PIPE(
      "sh",
      "-c",
      "exec 3<&0; \"$@\" </dev/null 3<&- & member=$!;"
          + " (cat <&3 >/dev/null; kill -KILL $member 2>/dev/null) & watcher=$!;"
          + " exec 3<&-; wait $member; code=$?; kill $watcher 2>/dev/null; exit $code",
      "member");

  @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
  private final List<String> prefix;

  DeathGuard(String... prefix) {
    this.prefix = List.of(prefix);
  }

  @Override
  public List<String> wrap(List<String> command) {
    List<String> wrapped = new ArrayList<>(prefix);
    wrapped.addAll(command);
    return wrapped;
  }

  /** The best guard that this machine has. */
  static DeathGuard best() throws InterruptedException {
    return KERNEL.works() ? KERNEL : PIPE;
  }
}
