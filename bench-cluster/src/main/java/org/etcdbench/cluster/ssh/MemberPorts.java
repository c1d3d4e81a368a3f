package org.etcdbench.cluster.ssh;

import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The TCP ports on which a member listens.
 *
 * @param http for metrics and the other HTTP endpoints; null to serve them on the client port, as
 *     etcd does by default
 */
public record MemberPorts(int client, int peer, @Nullable Integer http) {
  /** Not etcd's usual ports, so that no client of another cluster connects by accident. */
  public static final String DEFAULT_TEXT = "23790,23791";

  private static final int FIRST_UNPRIVILEGED = 1024;
  private static final Pattern TEXT = Pattern.compile("(\\d{1,9}), *(\\d{1,9})(?:, *(\\d{1,9}))?");

  /** The ports of {@link #DEFAULT_TEXT}. */
  public static final MemberPorts DEFAULT = parse(DEFAULT_TEXT);

  /**
   * Checks the ports.
   *
   * @throws IllegalArgumentException unless they differ and are unprivileged
   */
  public MemberPorts {
    List<Integer> all = Stream.of(client, peer, http).filter(Objects::nonNull).toList();
    if (Set.copyOf(all).size() < all.size()
        || Collections.min(all) < FIRST_UNPRIVILEGED
        || Collections.max(all) > SshHost.MAX_PORT) {
      throw new IllegalArgumentException(
          "ports must be different numbers in "
              + FIRST_UNPRIVILEGED
              + ".."
              + SshHost.MAX_PORT
              + ", got: "
              + all);
    }
  }

  /**
   * Reads {@code CLIENT,PEER} or {@code CLIENT,PEER,HTTP}.
   *
   * @throws IllegalArgumentException if the text is neither
   */
  public static MemberPorts parse(String text) {
    Matcher numbers = TEXT.matcher(text.strip());
    if (!numbers.matches()) {
      throw new IllegalArgumentException(
          "ports must be two or three numbers, such as 2379,2380, got: " + HostLine.shown(text));
    }
    return new MemberPorts(
        Integer.parseInt(numbers.group(1)),
        Integer.parseInt(numbers.group(2)),
        numbers.group(3) == null ? null : Integer.valueOf(numbers.group(3)));
  }

  /** Returns all ports, starting with the client port. */
  public List<Integer> all() {
    return Stream.of(client, peer, http).filter(Objects::nonNull).toList();
  }

  int metrics() {
    return Objects.requireNonNullElse(http, client);
  }

  /** The ports for a further member at the same address; empty if they would be out of range. */
  Optional<MemberPorts> after(int earlierMembers) {
    int shift = earlierMembers * (Collections.max(all()) - Collections.min(all()) + 1);
    return Collections.max(all()) + shift > SshHost.MAX_PORT
        ? Optional.empty()
        : Optional.of(
            new MemberPorts(client + shift, peer + shift, http == null ? null : http + shift));
  }
}
