package org.etcdbench.cluster.local;

import java.util.ArrayList;
import java.util.List;

/** Lets a member keep running after this process and its terminal exit. */
enum DetachedLifetime implements ProcessLifetime {
  /** Runs the member in its own session, away from terminal signals (Linux). */
  SESSION("setsid"),

  /** Makes the member ignore SIGHUP. Works on every Unix. */
  NOHUP("nohup");

  private final String program;

  DetachedLifetime(String program) {
    this.program = program;
  }

  @Override
  public List<String> wrap(List<String> command) {
    List<String> wrapped = new ArrayList<>(List.of(program));
    wrapped.addAll(command);
    return wrapped;
  }

  /** Returns the best mechanism available on this machine. */
  static DetachedLifetime best() throws InterruptedException {
    return SESSION.works() ? SESSION : NOHUP;
  }
}
