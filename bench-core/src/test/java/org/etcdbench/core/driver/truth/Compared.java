package org.etcdbench.core.driver.truth;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.etcdbench.core.driver.Connection;

/** A request as the client timed it and as the server handled it. */
record Compared(Timed client, Exchange server) {
  /** How much longer the client measured than the server took. */
  long excessNs() {
    return client.serviceNs() - server.takenNs();
  }

  /**
   * Sends puts in a closed loop. Fails unless the server saw each one once, and the client saw none
   * end before the server had answered it.
   */
  static List<Compared> puts(
      ProgrammedServer server,
      Program program,
      Connection connection,
      int slots,
      int requestsPerSlot)
      throws Exception {
    server.use(program.fromSend());

    List<Timed> timed = Timed.puts(connection, slots, requestsPerSlot);

    Truth truth = server.truth();
    assertThat(truth.requests()).isEqualTo((long) slots * requestsPerSlot);
    assertThat(truth.exchanges()).allMatch(exchange -> exchange.lateNs() >= 0);
    Map<Long, Exchange> bySending =
        truth.exchanges().stream().collect(Collectors.toMap(Exchange::startNs, each -> each));
    assertThat(bySending.keySet())
        .isEqualTo(timed.stream().map(Timed::sentNs).collect(Collectors.toSet()))
        .hasSameSizeAs(timed);
    List<Compared> all =
        timed.stream().map(one -> new Compared(one, bySending.get(one.sentNs()))).toList();
    assertThat(all).allMatch(one -> one.client().doneNs() >= one.server().answeredNs());
    return all;
  }
}
