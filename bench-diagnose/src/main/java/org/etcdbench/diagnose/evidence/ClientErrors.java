package org.etcdbench.diagnose.evidence;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.etcdbench.core.observe.log.LogQuotes;
import org.etcdbench.core.util.GoDuration;
import org.etcdbench.diagnose.status.Observation;
import org.etcdbench.diagnose.status.Observation.Failure;
import org.etcdbench.diagnose.status.Observation.HealthPass;
import org.etcdbench.diagnose.status.Observation.Request;

/**
 * Remembers why requests failed. etcdctl prints only "context deadline exceeded", and logs the
 * reason before that.
 */
final class ClientErrors {
  static final int MAX_ERROR_CHARS = 2000;

  /** A client's own log may have errors for any number of addresses. */
  private static final int MAX_ADDRESSES = 200;

  private static final JsonMapper MAPPER = new JsonMapper();

  /** The forms in which gRPC reports why it has no connection. */
  private static final Pattern CONNECTION_ERROR =
      Pattern.compile(
          "(?:transport: |(?=error reading server preface|connection closed|remote error: tls))([^\"]+)");

  private static final String TIMEOUT = "deadline exceeded";
  private static final String AFTER_CONNECTING = "context " + TIMEOUT + " after connecting";
  private static final String FOR_LEARNER = "rpc not supported for learner";

  /** The reasons by host and port. */
  private final Map<String, String> reasons = new HashMap<>();

  /**
   * The reason that has no endpoint yet. etcdctl requests one status or hash at a time, and prints
   * its failure at once ({@code ep_command.go}). The logged address cannot identify it: 3.5 names
   * the first endpoint as the target of all, and an error has a resolved address or none.
   */
  private Optional<Logged> last = Optional.empty();

  private Optional<String> target = Optional.empty();

  record Logged(String target, String reason) {}

  /** Reads a line of etcdctl's own log, and returns its time. */
  Optional<Instant> read(String line) {
    assignToTarget();
    target = Optional.empty();
    if (!line.startsWith("{") || reasons.size() > MAX_ADDRESSES) {
      return Optional.empty();
    }
    JsonNode entry;
    try {
      entry = MAPPER.readTree(line);
    } catch (JsonProcessingException e) {
      // the failure itself is on another line
      return Optional.empty();
    }
    if (!entry.has("target") || !entry.has("error")) {
      return Optional.empty();
    }
    target = Optional.of(address(entry.path("target").asText()));
    last = reason(entry).map(reason -> new Logged(entry.path("target").asText(), reason));
    return DateLines.parse(entry.path("ts").asText());
  }

  private static Optional<String> reason(JsonNode entry) {
    String error = Ascii.truncate(entry.path("error").asText(), MAX_ERROR_CHARS, "...");
    if (error.contains(FOR_LEARNER)) {
      return Optional.of(FOR_LEARNER);
    }
    Matcher connection = CONNECTION_ERROR.matcher(error.replace("\\\"", "'"));
    if (connection.find()) {
      // JSON can encode line breaks and terminal escapes
      return Optional.of(CharMatcher.javaIsoControl().replaceFrom(connection.group(1), ' '));
    }
    // the peer is logged from 3.6.9, with an address only if there was a connection
    return error.contains(TIMEOUT) && entry.path("peer").asText().startsWith("Peer{Addr: '")
        ? Optional.of(AFTER_CONNECTING)
        : Optional.empty();
  }

  /** The address in the line that was just read, which is one of its client's endpoints. */
  Optional<String> target() {
    return target;
  }

  /** Why the last request had no connection; empty if it had one, or the log does not say. */
  Optional<Logged> unconnected() {
    return last.filter(one -> !Set.of(AFTER_CONNECTING, FOR_LEARNER).contains(one.reason()));
  }

  /** The result of a health check. */
  Observation health(String endpoint, boolean healthy, String took, String error) {
    if (!healthy) {
      return failure(endpoint, Request.HEALTH, error);
    }
    assignToTarget();
    reasons.remove(address(endpoint));
    return new HealthPass(
        withoutLogin(endpoint), GoDuration.parseNs(took).map(Duration::ofNanos).orElse(null));
  }

  /** A failed request, with the logged reason unless the error has one of its own. */
  Failure failure(String endpoint, Request request, String error) {
    if (request == Request.HEALTH) {
      assignToTarget();
    } else {
      assignTo(endpoint);
    }
    String logged = reasons.get(address(endpoint));
    boolean vague = error.isEmpty() || error.contains(TIMEOUT);
    String reason = logged != null && vague ? logged : error.isEmpty() ? "unhealthy" : error;
    return new Failure(
        withoutLogin(endpoint),
        request,
        Ascii.truncate(LogQuotes.shareable(reason), MAX_ERROR_CHARS, "..."));
  }

  /** Health checks run at the same time, each with its own target. */
  private void assignToTarget() {
    last.map(Logged::target).ifPresent(this::assignTo);
  }

  private void assignTo(String endpoint) {
    last.ifPresent(one -> reasons.put(address(endpoint), one.reason()));
    last = Optional.empty();
  }

  /** Forgets the reasons, which concern only the outputs of one command. */
  void clear() {
    reasons.clear();
    last = Optional.empty();
  }

  /** The host and port of an endpoint or of a logged target. */
  static String address(String endpoint) {
    return endpoint.substring(Math.max(endpoint.lastIndexOf('/'), endpoint.lastIndexOf('@')) + 1);
  }

  /** etcdctl repeats an endpoint as it was typed, with any user and password. */
  static String withoutLogin(String endpoint) {
    return endpoint.replaceFirst("^(\\w++://)?+.*@", "$1");
  }
}
