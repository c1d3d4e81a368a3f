package org.etcdbench.core.access;

import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Stream;

/** Loads and validates TLS certificates and keys. */
public final class TlsFiles {
  private TlsFiles() {}

  /**
   * Loads the configured files.
   *
   * @throws AccessException if a file is missing, of the wrong type, encrypted or expired, or if
   *     the key does not match the certificate
   */
  public static TlsMaterial read(Tls tls) throws AccessException {
    List<X509Certificate> authorities =
        tls.caCert() == null ? List.of() : PemFile.certificates("cacert", tls.caCert());
    Path certFile = tls.cert();
    Path keyFile = tls.key();
    if (certFile == null || keyFile == null) {
      return new TlsMaterial(tls, authorities, List.of(), null);
    }
    List<X509Certificate> certificates = PemFile.certificates("cert", certFile);
    PrivateKey key = PemFile.key("key", keyFile);
    X509Certificate own =
        certificates.stream()
            .filter(certificate -> KeyPairs.match(certificate.getPublicKey(), key))
            .findFirst()
            .orElseThrow(
                () ->
                    new AccessException(
                        "key",
                        keyFile,
                        "the key does not match the certificate in " + certFile,
                        null));
    requireValidNow(certFile, own);
    // TLS requires the sender's certificate first (RFC 8446, 4.4.2).
    List<X509Certificate> chain =
        Stream.concat(Stream.of(own), certificates.stream()).distinct().toList();
    return new TlsMaterial(tls, authorities, chain, key);
  }

  private static void requireValidNow(Path file, X509Certificate own) throws AccessException {
    try {
      own.checkValidity();
    } catch (CertificateExpiredException e) {
      throw new AccessException(
          "cert", file, "the certificate expired at " + own.getNotAfter().toInstant(), e);
    } catch (CertificateNotYetValidException e) {
      throw new AccessException(
          "cert", file, "the certificate is not valid until " + own.getNotBefore().toInstant(), e);
    }
  }
}
