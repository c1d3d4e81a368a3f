package org.etcdbench.cluster.local;

import java.net.URI;
import java.util.Objects;
import java.util.Optional;
import org.etcdbench.core.util.Require;
import org.jspecify.annotations.Nullable;

/**
 * A member of a {@link StandingCluster}.
 *
 * @param url the client URL
 * @param pid the ID of the etcd process or its guarding shell
 * @param host null for a local member
 */
public record StandingMember(String name, URI url, long pid, @Nullable String host) {
  public StandingMember {
    Objects.requireNonNull(name, "name is null");
    Objects.requireNonNull(url, "url is null");
    Require.atLeast("pid", pid, 1);
  }

  static StandingMember of(MemberProcess member) {
    return new StandingMember(
        member.endpoint().member(), member.endpoint().uri(), member.handle().pid(), null);
  }

  /**
   * Returns the member's live process. IDs are reused, so the command line must also contain the
   * data directory. The start time is unreliable because it shifts with the system clock.
   */
  Optional<ProcessHandle> process(Processes of) {
    return ProcessHandle.of(pid)
        .filter(any -> host == null)
        .filter(ProcessHandle::isAlive)
        .filter(of::owns);
  }
}
