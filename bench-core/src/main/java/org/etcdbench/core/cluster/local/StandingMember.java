package org.etcdbench.core.cluster.local;

import java.net.URI;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A member of a cluster that outlives the command that started it.
 *
 * @param name the member's name
 * @param url its client URL
 * @param pid its process, or the one that guards it
 * @param host the name of its host; null if it runs on this machine
 */
public record StandingMember(String name, URI url, long pid, @Nullable String host) {
  /** A member on this machine. */
  public StandingMember(String name, URI url, long pid) {
    this(name, url, pid, null);
  }

  public StandingMember {
    Objects.requireNonNull(name, "name is null");
    Objects.requireNonNull(url, "url is null");
    if (pid < 1) {
      throw new IllegalArgumentException("pid must be >= 1, got: " + pid);
    }
  }

  static StandingMember of(MemberProcess member) {
    return new StandingMember(
        member.endpoint().member(), member.endpoint().uri(), member.handle().pid(), null);
  }

  /**
   * Its process, if it runs: process ids are used again, so the one of this id must also have the
   * cluster's data directory in its command line. When it started is no proof: machines derive that
   * from their clock, which may be set.
   */
  Optional<ProcessHandle> process(Processes of) {
    return ProcessHandle.of(pid)
        .filter(any -> host == null)
        .filter(ProcessHandle::isAlive)
        .filter(of::owns);
  }
}
