package org.etcdbench.cluster.ssh;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads a host's counters on request, through one session that stays open. */
final class HostSampler {
  private static final Logger log = LoggerFactory.getLogger(HostSampler.class);

  /** The timeout per line. The response competes with the load for the host's link. */
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private final Host host;
  private final Set<Integer> ports;
  private @Nullable SshSession session;

  /**
   * Does not connect yet.
   *
   * @param ports the connections from and to these ports are sampled
   */
  HostSampler(Host host, Set<Integer> ports) {
    this.host = host;
    this.ports = ports;
  }

  /** Empty if the host does not respond in time. */
  synchronized Optional<HostSample> sample() throws InterruptedException {
    SshSession open = session;
    // reuse the session only after a complete response, or late lines would corrupt the next
    session = null;
    try {
      if (open == null) {
        open = host.ssh().start(List.of("observe", host.facts().device(), pattern()));
        if (open.line(TIMEOUT).isEmpty()) {
          return Optional.empty();
        }
      }
      open.send("\n");
      List<String> lines = new ArrayList<>();
      for (Optional<String> line = open.line(TIMEOUT);
          line.isPresent();
          line = open.line(TIMEOUT)) {
        if (line.get().equals("end")) {
          session = open;
          return HostSample.parse(lines);
        }
        lines.add(line.get());
      }
      return Optional.empty();
    } catch (HostException e) {
      log.debug("cannot observe {}", host.name(), e);
      return Optional.empty();
    } finally {
      if (session == null && open != null) {
        open.kill();
      }
    }
  }

  private String pattern() {
    return ports.stream()
        .map(port -> String.format(Locale.ROOT, "%04X", port))
        .collect(Collectors.joining("|"));
  }
}
