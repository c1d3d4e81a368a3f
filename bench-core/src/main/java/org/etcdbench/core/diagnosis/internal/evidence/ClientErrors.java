package org.etcdbench.core.diagnosis.internal.evidence;

import com.google.common.base.Ascii;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.etcdbench.core.diagnosis.internal.status.Observation;
import org.etcdbench.core.diagnosis.internal.status.Observation.Failure;
import org.etcdbench.core.diagnosis.internal.status.Observation.HealthPass;
import org.etcdbench.core.diagnosis.internal.status.Observation.Request;
import org.etcdbench.core.internal.GoDuration;

/**
 * Remembers why requests failed. etcdctl prints only "context deadline exceeded", and logs the
 * reason before that.
 */
final class ClientErrors {
  static final int MAX_ERROR_CHARS = 2000;

  /** A client's own log may have errors for any number of addresses. */
  private static final int MAX_ADDRESSES = 200;

  private static final Pattern RETRY_LINE =
      Pattern.compile(
          "\\{\"level\":\"\\w{1,9}\",\"ts\":\"([^\"]{1,40})\".{0,300}\"target\":\"[^\"]{0,300}/([^\"/]{1,300})\".{0,100}\"error\":\"(.{1,2000})\"\\}");

  private static final Pattern TRANSPORT_ERROR = Pattern.compile("transport: ([^\"]*[^\"\\\\])");
  private static final String FOR_LEARNER = "rpc not supported for learner";

  /** The reasons by host and port, until a failure takes them. */
  private final Map<String, String> reasons = new HashMap<>();

  /** Reads a line of etcdctl's own log, and returns its time. */
  Optional<Instant> read(String line) {
    Matcher retry = RETRY_LINE.matcher(line);
    if (!retry.matches() || reasons.size() > MAX_ADDRESSES) {
      return Optional.empty();
    }
    Matcher transport = TRANSPORT_ERROR.matcher(retry.group(3).replace("\\\\\\\"", "'"));
    if (retry.group(3).contains(FOR_LEARNER)) {
      reasons.put(retry.group(2), FOR_LEARNER);
    } else if (transport.find()) {
      reasons.put(retry.group(2), transport.group(1));
    }
    return DateLines.parse(retry.group(1));
  }

  /** The result of a health check. */
  Observation health(String endpoint, boolean healthy, String took, String error) {
    if (!healthy) {
      return failure(endpoint, Request.HEALTH, error);
    }
    reasons.remove(address(endpoint));
    return new HealthPass(endpoint, GoDuration.parseNs(took).map(Duration::ofNanos).orElse(null));
  }

  /** A failed request, with the logged reason unless the error has one of its own. */
  Failure failure(String endpoint, Request request, String error) {
    String logged = reasons.get(address(endpoint));
    boolean vague = error.isEmpty() || error.contains("deadline exceeded");
    String reason = logged != null && vague ? logged : error.isEmpty() ? "unhealthy" : error;
    return new Failure(endpoint, request, Ascii.truncate(reason, MAX_ERROR_CHARS, "..."));
  }

  /** Forgets the reasons, which concern only the outputs of one command. */
  void clear() {
    reasons.clear();
  }

  private static String address(String endpoint) {
    return endpoint.substring(endpoint.lastIndexOf('/') + 1);
  }
}
