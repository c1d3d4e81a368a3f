package org.etcdbench.cluster.grpc;

import io.grpc.Status;
import java.nio.channels.ClosedChannelException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.access.Grants;
import org.etcdbench.core.access.UntrustedMemberException;
import org.etcdbench.core.util.TlsAlerts;

/**
 * Explains connection and authentication failures and suggests fixes. All matching of JDK, Netty,
 * gRPC and etcd error messages for these failures belongs here.
 */
public final class AccessFailures {

  /** clientAuth and anyExtendedKeyUsage (RFC 5280, 4.2.1.12). */
  private static final Set<String> CLIENT_USAGES = Set.of("1.3.6.1.5.5.7.3.2", "2.5.29.37.0");

  /** The messages from Netty, the JDK and BoringSSL for a plaintext peer. */
  private static final List<String> NO_TLS =
      List.of(
          "not an SSL/TLS record",
          "Unsupported or unrecognized SSL message",
          "WRONG_VERSION_NUMBER");

  /** Netty's error message. */
  private static final String CLOSED_IN_HANDSHAKE =
      "Connection closed while SSL/TLS handshake was in progress";

  private static final String NO_HANDSHAKE =
      "the server closed the connection during the TLS handshake, which suggests that it does"
          + " not use TLS; try an http:// URL, and check that any proxy forwards HTTP/2";

  /** The "HTTP/" that starts an HTTP/1 response, as it appears in Netty's hex dump. */
  private static final String HTTP_1_IN_HEX = "485454502f";

  /** The messages of the lean driver, grpc-java, the JDK and BoringSSL. */
  private static final List<String> NO_HTTP_2_OVER_TLS =
      List.of(
          "did not agree to HTTP/2",
          "Failed ALPN negotiation",
          "no_application_protocol",
          "NO_APPLICATION_PROTOCOL");

  private static final String NO_SUCH_USER = "user name not found";

  /** See etcd's pull requests 14663, 21666 and 21811. */
  private static final String STATUS_NEEDS_ROOT =
      " is not permitted to read the member's status: etcd 3.4.42 to 3.4.45, 3.5.28 to"
          + " 3.5.31 and 3.6.0 to"
          + " 3.6.11 require the root role for this; set --user to a user with that role, or"
          + " upgrade etcd";

  /** The reason for a refused login if the cluster has no authentication. */
  public static final String AUTH_DISABLED =
      "authentication is not enabled on the cluster; omit --user";

  private AccessFailures() {}

  /** Explains why a call failed, typically the first call on a connection. */
  public static String reason(Endpoint endpoint, Access access, Throwable failure) {
    return reason(endpoint, access, GrpcFailures.status(failure));
  }

  public static String reason(Endpoint endpoint, Access access, Status status) {
    return ofConnection(endpoint, access, status)
        .or(() -> ofUser(access, String.valueOf(status.getDescription())))
        .orElseGet(() -> GrpcFailures.message(status));
  }

  /** Explains that the user lacks permission to read a member's status. */
  public static String statusNotPermitted(Access access) {
    List<String> commands = Grants.grantRole(access, "root");
    return access.describeUser()
        + STATUS_NEEDS_ROOT
        + (commands.isEmpty() ? "" : "; to grant the role: " + String.join("; ", commands));
  }

  /** Whether the member rejected the auth token, so that a new one is needed. */
  public static boolean tokenRefused(Status status) {
    String words = status.getDescription();
    return words != null
        && (words.contains("invalid auth token")
            || words.contains("revision of auth store is old"));
  }

  /** Whether the call failed because the member rejected its auth token. */
  public static boolean tokenRefused(Throwable failure) {
    return tokenRefused(GrpcFailures.status(failure));
  }

  /** Whether the common name of a client certificate is not the name of an etcd user. */
  public static boolean unknownUser(Throwable failure) {
    return String.valueOf(GrpcFailures.status(failure).getDescription()).contains(NO_SUCH_USER);
  }

  private static Optional<String> ofConnection(Endpoint endpoint, Access access, Status status) {
    Optional<String> otherProtocol = ofProtocol(status);
    if (otherProtocol.isPresent()) {
      return otherProtocol;
    }
    if (endpoint.secured()) {
      return Stream.iterate(status.getCause(), cause -> cause != null, Throwable::getCause)
          .flatMap(cause -> ofTls(access, cause).stream())
          .findFirst()
          .or(() -> resetInHandshake(status))
          .or(() -> ofSilence(access, status))
          .or(() -> ofReset(access, status));
    }
    return closedAtOnce(status)
        ? Optional.of(
            "the server closed the connection before HTTP/2 started, which suggests that it"
                + " expects TLS; try an https:// URL")
        : resetAtOnce(status);
  }

  /** Detects a server without HTTP/2 support, for which changing the URL scheme would not help. */
  private static Optional<String> ofProtocol(Status status) {
    String words =
        status.getDescription()
            + Stream.iterate(status.getCause(), cause -> cause != null, Throwable::getCause)
                .map(cause -> " " + cause.getMessage())
                .collect(Collectors.joining());
    if (NO_HTTP_2_OVER_TLS.stream().anyMatch(words::contains)) {
      return Optional.of(
          "the server supports TLS but not HTTP/2, which every etcd member supports; a proxy in"
              + " front of the member must forward HTTP/2 or pass TLS through");
    }
    return words.contains(HTTP_1_IN_HEX) || words.contains("it responded with: HTTP/1")
        ? Optional.of(
            "the server responded with HTTP/1, so this is not a member's client URL; it may be"
                + " a metrics URL or a proxy that does not forward HTTP/2")
        : Optional.empty();
  }

  /** A TLS server may either close or reset a plaintext connection, depending on timing. */
  private static Optional<String> resetAtOnce(Status status) {
    String words = GrpcFailures.message(status);
    return words.contains("Connection reset")
        ? Optional.of(words + "; if the server expects TLS, try an https:// URL")
        : Optional.empty();
  }

  private static Optional<String> ofTls(Access access, Throwable cause) {
    if (cause instanceof UntrustedMemberException) {
      return Optional.of(String.valueOf(cause.getMessage()));
    }
    String words = String.valueOf(cause.getMessage());
    if (cause instanceof ClosedChannelException || words.contains(CLOSED_IN_HANDSHAKE)) {
      return Optional.of(NO_HANDSHAKE);
    }
    if (!(cause instanceof SSLException)) {
      return Optional.empty();
    }
    if (NO_TLS.stream().anyMatch(words::contains)) {
      return Optional.of("the server does not use TLS; try an http:// URL");
    }
    return TlsAlerts.received(cause).map(alert -> ofAlert(access, alert));
  }

  /** On a handshake reset, grpc-java names its TLS handler; the lean driver reports it directly. */
  private static Optional<String> resetInHandshake(Status status) {
    String words = String.valueOf(status.getDescription());
    return words.contains("ClientTlsHandler") || words.contains("during the TLS handshake")
        ? Optional.of(NO_HANDSHAKE)
        : Optional.empty();
  }

  private static String ofAlert(Access access, String alert) {
    String words = alert.replace('_', ' ');
    return TlsAlerts.rejectsCertificate(alert)
        ? ofOwnCertificate(access, words)
        : "the server aborted the TLS handshake: " + words;
  }

  private static String ofOwnCertificate(Access access, String words) {
    if (access.tls().chain().isEmpty()) {
      return "the server requires a client certificate; specify --cert and --key (" + words + ")";
    }
    X509Certificate own = access.tls().chain().get(0);
    String refused =
        "the server does not accept the client certificate in " + access.tls().files().cert();
    return excludesClients(own)
        ? refused
            + ", whose extended key usage lacks clientAuth; set --cert and --key to a certificate"
            + " issued for clients"
        : refused + ", issued by " + own.getIssuerX500Principal().getName() + " (" + words + ")";
  }

  /** Go's crypto/x509 permits every usage if a certificate lists none. */
  private static boolean excludesClients(X509Certificate certificate) {
    try {
      List<String> usages = certificate.getExtendedKeyUsage();
      return usages != null && usages.stream().noneMatch(CLIENT_USAGES::contains);
    } catch (CertificateParsingException e) {
      return false;
    }
  }

  /** With TLS 1.3, the rejection alert can be lost if the member closes the connection at once. */
  private static Optional<String> ofSilence(Access access, Status status) {
    return closedAtOnce(status)
        ? Optional.of(
            ofOwnCertificate(access, "it closed the connection right after the TLS handshake"))
        : Optional.empty();
  }

  /** In grpc-java, a rejected certificate can appear as a plain connection reset. */
  private static Optional<String> ofReset(Access access, Status status) {
    String words = GrpcFailures.message(status);
    return words.contains("Connection reset")
        ? Optional.of("possible cause: " + ofOwnCertificate(access, words))
        : Optional.empty();
  }

  private static boolean closedAtOnce(Status status) {
    String words = String.valueOf(status.getDescription());
    return status.getCode() == Status.Code.UNAVAILABLE
        && (words.contains("without sending any HTTP/2 data")
            || words.contains("the server expects TLS")
            || words.contains("Network closed for unknown reason"));
  }

  private static Optional<String> ofUser(Access access, String words) {
    String user = access.describeUser();
    if (words.contains("user name is empty")) {
      return Optional.of("the cluster requires authentication; specify --user");
    }
    if (words.contains("authentication is not enabled")) {
      return Optional.of(AUTH_DISABLED);
    }
    if (words.contains("invalid user ID or password")) {
      return Optional.of(
          user + " does not exist or the password is wrong; etcd does not report which");
    }
    if (words.contains(NO_SUCH_USER)) {
      return Optional.of(user + " does not exist in etcd");
    }
    if (words.contains("permission denied")) {
      return Optional.of(user + " is not permitted to do this (permission denied)");
    }
    return Optional.empty();
  }
}
