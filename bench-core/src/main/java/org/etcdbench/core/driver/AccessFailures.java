package org.etcdbench.core.driver;

import io.grpc.Status;
import java.nio.channels.ClosedChannelException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.access.Grants;
import org.etcdbench.core.access.UntrustedMemberException;

/**
 * Says why a member does not let us in, and what would help: the one place that knows in which
 * words the JDK, Netty, gRPC and etcd say so.
 */
public final class AccessFailures {
  private static final Pattern ALERT = Pattern.compile("Received fatal alert: (\\w+)");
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

  /** As Netty and the JDK say it. */
  private static final List<String> NO_TLS =
      List.of("not an SSL/TLS record", "Unsupported or unrecognized SSL message");

  /** In Netty's words. */
  private static final String CLOSED_IN_HANDSHAKE =
      "Connection closed while SSL/TLS handshake was in progress";

  private static final String NO_HANDSHAKE =
      "the server closed the connection during the TLS handshake, which suggests that it does"
          + " not use TLS; try an http:// URL, and check that any proxy forwards HTTP/2";

  /** The beginning of HTTP/1's answers, as Netty prints it. */
  private static final String HTTP_1_IN_HEX = "485454502f";

  /** As our own client says it, and gRPC in two ways. */
  private static final List<String> NO_HTTP_2_OVER_TLS =
      List.of("did not agree to HTTP/2", "Failed ALPN negotiation", "no_application_protocol");

  private static final String NO_SUCH_USER = "user name not found";

  /** See etcd's pull requests 14663, 21666 and 21811. */
  private static final String STATUS_NEEDS_ROOT =
      " is not permitted to read the member's status: etcd 3.4.42 to 3.4.45, 3.5.28 to"
          + " 3.5.31 and 3.6.0 to"
          + " 3.6.11 require the root role for this; set --user to a user with that role, or"
          + " upgrade etcd";

  /** Why a member that answers does not tell its status. */
  public static final String STATUS_NOT_PERMITTED = "the user" + STATUS_NEEDS_ROOT;

  /** The reason for a refused login if the cluster has no authentication. */
  public static final String AUTH_DISABLED =
      "authentication is not enabled on the cluster; omit --user";

  private AccessFailures() {}

  /** Why a call, as a rule the first on a connection, failed: the reason alone, in plain words. */
  public static String reason(Endpoint endpoint, Access access, Throwable failure) {
    return reason(endpoint, access, Status.fromThrowable(failure));
  }

  /** The same for a status. */
  static String reason(Endpoint endpoint, Access access, Status status) {
    return ofConnection(endpoint, access, status)
        .or(() -> ofUser(access, String.valueOf(status.getDescription())))
        .orElseGet(() -> GrpcFailures.message(status));
  }

  /** Why a member that responds does not report its status to this user. */
  public static String statusNotPermitted(Access access) {
    List<String> commands = Grants.grantRole(access, "root");
    return access.describeUser()
        + STATUS_NEEDS_ROOT
        + (commands.isEmpty() ? "" : "; to grant the role: " + String.join("; ", commands));
  }

  /** Whether a member did not take the token of a request any more: another one is needed. */
  static boolean tokenRefused(Status status) {
    String words = status.getDescription();
    return words != null
        && (words.contains("invalid auth token")
            || words.contains("revision of auth store is old"));
  }

  /** The same for a failed call. */
  public static boolean tokenRefused(Throwable failure) {
    return tokenRefused(Status.fromThrowable(failure));
  }

  /** Whether the common name of a client certificate is not the name of an etcd user. */
  public static boolean unknownUser(Throwable failure) {
    return String.valueOf(Status.fromThrowable(failure).getDescription()).contains(NO_SUCH_USER);
  }

  /** Whether a member knows the user, but does not let it do this. */
  public static boolean notPermitted(Throwable failure) {
    return Status.fromThrowable(failure).getCode() == Status.Code.PERMISSION_DENIED;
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

  /** Where something answers, but not what members speak: another scheme would not help. */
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

  /** Which of the two it says, a close or a reset, is a matter of microseconds. */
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
    Matcher alert = ALERT.matcher(words);
    return alert.find() ? Optional.of(ofAlert(access, alert.group(1))) : Optional.empty();
  }

  /** Then grpc-java names the handler that was still at work; the lean driver says it. */
  private static Optional<String> resetInHandshake(Status status) {
    String words = String.valueOf(status.getDescription());
    return words.contains("ClientTlsHandler") || words.contains("during the TLS handshake")
        ? Optional.of(NO_HANDSHAKE)
        : Optional.empty();
  }

  private static String ofAlert(Access access, String alert) {
    String words = alert.replace('_', ' ');
    return OF_CERTIFICATE.contains(alert)
        ? ofOwnCertificate(access, words)
        : "the server aborted the TLS handshake: " + words;
  }

  private static String ofOwnCertificate(Access access, String words) {
    return access.tls().chain().isEmpty()
        ? "the server requires a client certificate; specify --cert and --key (" + words + ")"
        : "the server does not accept the client certificate in "
            + access.tls().files().cert()
            + ", issued by "
            + access.tls().chain().get(0).getIssuerX500Principal().getName()
            + " ("
            + words
            + ")";
  }

  /** With TLS 1.3 a member's refusal can get lost when it closes the connection right after it. */
  private static Optional<String> ofSilence(Access access, Status status) {
    return closedAtOnce(status)
        ? Optional.of(
            ofOwnCertificate(access, "it closed the connection right after the TLS handshake"))
        : Optional.empty();
  }

  /** The same refusal in grpc-java, which does not tell how far a connection had come. */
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
