package org.etcdbench.core.result;

import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Where a member ran during one run.
 *
 * @param host its name in {@link HostSetup}
 * @param use during the measured part of the run; null if the host was not observed
 * @param lost true if the member stopped responding and the SSH connection was lost; otherwise null
 */
public record MemberHost(
    String member, String host, @Nullable HostUse use, @Nullable Boolean lost) {

  public MemberHost {
    Objects.requireNonNull(member, "member is null");
    Objects.requireNonNull(host, "host is null");
  }

  /** How the host was used; empty if it was not observed. */
  public Optional<HostUse> observedUse() {
    return Optional.ofNullable(use);
  }
}
