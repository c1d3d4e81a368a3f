package org.etcdbench.diagnose.preflight;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import org.etcdbench.cluster.MemberLink;
import org.etcdbench.core.time.Time;

/**
 * Measures a member's clock offset from the HTTP {@code Date} header. The header has whole seconds
 * only, but each response bounds the offset, and responses near a second boundary bound it tightly.
 */
final class ClockProbe {
  private static final Duration SPAN = Duration.ofMillis(1_100);
  private static final Duration PAUSE = Duration.ofMillis(15);

  private final HttpClient client;
  private final Time time;

  ClockProbe(HttpClient client, Time time) {
    this.client = client;
    this.time = time;
  }

  /** Bounds on how far a member's clock is ahead of the local clock; negative if it is behind. */
  record Offset(Duration atLeast, Duration atMost) {
    /** The middle of the bounds. */
    public Duration middle() {
      return atLeast.plus(atMost).dividedBy(2);
    }

    /** Half the width of the bounds. */
    public Duration error() {
      return atMost.minus(atLeast).dividedBy(2);
    }

    /** The intersection of both bounds; empty if they are disjoint. */
    Optional<Offset> and(Offset other) {
      Duration min = atLeast.compareTo(other.atLeast) > 0 ? atLeast : other.atLeast;
      Duration max = atMost.compareTo(other.atMost) < 0 ? atMost : other.atMost;
      return min.compareTo(max) <= 0 ? Optional.of(new Offset(min, max)) : Optional.empty();
    }
  }

  /**
   * Polls a member's client URL for just over a second.
   *
   * @throws IOException if there is no dated response, or a clock was adjusted meanwhile
   */
  Offset measure(URI url) throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(url.resolve("/version")).timeout(MemberLink.ASKED).GET().build();
    Offset offset = ask(request);
    // the first request opens the connection, which may take longer than the whole span
    long startNs = time.nanoTime();
    while (time.nanoTime() - startNs < SPAN.toNanos()) {
      time.sleep(PAUSE);
      offset =
          offset
              .and(ask(request))
              .orElseThrow(() -> new IOException("a clock was adjusted during the measurement"));
    }
    return offset;
  }

  private Offset ask(HttpRequest request) throws IOException, InterruptedException {
    Instant sent = time.now();
    HttpResponse<Void> response = client.send(request, HttpResponse.BodyHandlers.discarding());
    Instant received = time.now();
    return offset(sent, received, response.headers().firstValue("date").orElse(""));
  }

  /** Bounds the offset from one response's date and the local send and receive times. */
  static Offset offset(Instant sent, Instant received, String date) throws IOException {
    try {
      Instant second = ZonedDateTime.parse(date, DateTimeFormatter.RFC_1123_DATE_TIME).toInstant();
      return new Offset(
          Duration.between(received, second), Duration.between(sent, second.plusSeconds(1)));
    } catch (DateTimeParseException e) {
      throw new IOException("the response has no valid Date header, got: '" + date + "'", e);
    }
  }
}
