package org.etcdbench.cli.diagnose;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.cli.options.Options;
import org.etcdbench.core.access.AccessException;
import org.etcdbench.core.access.AccessSettings;
import org.etcdbench.core.access.Tls;
import org.etcdbench.core.access.TlsMaterial;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.core.text.TextFile;
import org.etcdbench.diagnose.prometheus.LabelSelector;
import org.etcdbench.diagnose.prometheus.Prometheus;
import org.etcdbench.diagnose.prometheus.RequestHeaders;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that select a cluster's history in Prometheus. */
final class PrometheusOptions {
  private static final String SINCE = "--since";
  private static final String TOKEN_FILE = "--prometheus-token-file";
  private static final String HEADER_FILE = "--prometheus-header-file";
  private static final Duration MIN_PERIOD = Duration.ofMinutes(1);
  private static final int MAX_SECRET_BYTES = 64 << 10;

  @Option(
      names = "--prometheus",
      paramLabel = "URL",
      description = "Read the members' history from this Prometheus server.")
  private @Nullable String url;

  @Option(
      names = SINCE,
      paramLabel = "TIME",
      description = "Length of the history, such as 6h or 7d. Default: 1d.")
  private @Nullable String since;

  @Option(
      names = "--until",
      paramLabel = "DATE",
      description = "End of the history, such as 2026-03-01T12:00:00Z. Default: now.")
  private @Nullable String until;

  @Option(
      names = "--selector",
      paramLabel = "LABELS",
      description = "Label matchers that select one cluster, such as job=\"kubernetes-etcd\".")
  private @Nullable String selector;

  @Option(
      names = TOKEN_FILE,
      paramLabel = "FILE",
      description = "File that contains a bearer token for Prometheus.")
  private @Nullable Path tokenFile;

  @Option(
      names = HEADER_FILE,
      paramLabel = "FILE",
      description =
          "File with HTTP headers for Prometheus, one on each line, such as Authorization: Basic BASE64 or X-Scope-OrgID: TENANT.")
  private @Nullable Path headerFile;

  @Option(
      names = "--prometheus-cacert",
      paramLabel = "FILE",
      description = "CA certificates (PEM) used to verify Prometheus. Default: Java's trust store.")
  private @Nullable Path caCert;

  @Option(
      names = "--prometheus-cert",
      paramLabel = "FILE",
      description = "Client certificate (PEM) for Prometheus.")
  private @Nullable Path cert;

  @Option(
      names = "--prometheus-key",
      paramLabel = "FILE",
      description = "Private key (PEM) for --prometheus-cert.")
  private @Nullable Path key;

  /** The validated options. */
  record Query(Prometheus server, LabelSelector selector, Duration since, Instant until) {}

  /** Validates the options and reads their files; empty without {@code --prometheus}. */
  Optional<Query> query(Instant now) {
    String server = url;
    if (server == null) {
      if (Stream.of(since, until, selector, tokenFile, headerFile, caCert, cert, key)
          .anyMatch(Objects::nonNull)) {
        throw new UsageException(
            "--since, --until, --selector and --prometheus-* require --prometheus URL");
      }
      return Optional.empty();
    }
    return Optional.of(
        new Query(
            Options.read("--prometheus", () -> new Prometheus(server, headers(), tls())),
            Options.read(
                "--selector", () -> LabelSelector.parse(Objects.requireNonNullElse(selector, ""))),
            period(Objects.requireNonNullElse(since, "1d").strip()),
            end(now)));
  }

  private static Duration period(String text) {
    Duration period =
        text.matches("\\d{1,4}[dw]")
            ? Duration.ofDays(
                Long.parseLong(text, 0, text.length() - 1, 10) * (text.endsWith("w") ? 7 : 1))
            : Options.read(SINCE, () -> Durations.parse(text));
    if (period.compareTo(MIN_PERIOD) < 0 || period.compareTo(Durations.LONGEST) > 0) {
      throw new UsageException(SINCE + " must be between 1m and 365d, got: " + text);
    }
    return period;
  }

  private Instant end(Instant now) {
    try {
      return until == null ? now : OffsetDateTime.parse(until).toInstant();
    } catch (DateTimeParseException e) {
      throw new UsageException("--until must be like 2026-03-01T12:00:00Z, got: " + until);
    }
  }

  private RequestHeaders headers() {
    RequestHeaders given =
        headerFile == null
            ? RequestHeaders.NONE
            : parse(HEADER_FILE, headerFile, RequestHeaders::parse);
    return tokenFile == null
        ? given
        : parse(TOKEN_FILE, tokenFile, text -> given.withToken(text.strip()));
  }

  private static RequestHeaders parse(
      String option, Path file, Function<String, RequestHeaders> parser) {
    try {
      String text = TextFile.read(file, MAX_SECRET_BYTES);
      return Options.read(option, () -> parser.apply(text));
    } catch (IOException e) {
      throw new UsageException(option + ": cannot read " + file + ": " + e.getMessage());
    }
  }

  private TlsMaterial tls() {
    try {
      return new AccessSettings(new Tls(caCert, cert, key, false, null), null, null)
          .read(user -> Optional.empty())
          .tls();
    } catch (AccessException e) {
      throw new UsageException("--prometheus-" + e.getMessage());
    }
  }
}
