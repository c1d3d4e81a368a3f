package org.etcdbench.core.util;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the alert that a TLS peer sent. Providers report it only in an exception's message. */
public final class TlsAlerts {
  /** The JDK's message, or one of BoringSSL's reason codes. */
  private static final Pattern ALERT =
      Pattern.compile(
          "(?:Received fatal alert: |OPENSSL_internal:(?:SSLV3|TLSV1)_(?:ALERT_)?)(\\w+)");

  private static final Set<String> OF_CERTIFICATE =
      Set.of(
          "bad_certificate",
          "certificate_required",
          "certificate_unknown",
          "certificate_expired",
          "certificate_revoked",
          "unsupported_certificate",
          "unknown_ca",
          "access_denied");

  private TlsAlerts() {}

  /** The alert's name in RFC 8446, such as {@code unknown_ca}; empty for any other failure. */
  public static Optional<String> received(Throwable failure) {
    Matcher alert = ALERT.matcher(String.valueOf(failure.getMessage()));
    return alert.find() ? Optional.of(alert.group(1).toLowerCase(Locale.ROOT)) : Optional.empty();
  }

  /** Whether the peer refused our certificate, or required one. */
  public static boolean rejectsCertificate(String alert) {
    return OF_CERTIFICATE.contains(alert);
  }
}
