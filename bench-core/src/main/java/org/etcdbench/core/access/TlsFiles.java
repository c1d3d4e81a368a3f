package org.etcdbench.core.access;

import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.util.List;
import org.jspecify.annotations.Nullable;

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
    List<X509Certificate> authorities = certificates("cacert", tls.caCert());
    List<X509Certificate> chain = certificates("cert", tls.cert());
    PrivateKey key = tls.key() == null ? null : PemFile.key("key", tls.key());
    if (key != null && tls.cert() != null && tls.key() != null) {
      requireValidNow(tls.cert(), chain.get(0));
      if (!KeyPairs.match(chain.get(0).getPublicKey(), key)) {
        throw new AccessException(
            "key", tls.key(), "the key does not match the certificate in " + tls.cert(), null);
      }
    }
    return new TlsMaterial(tls, authorities, chain, key);
  }

  private static List<X509Certificate> certificates(String option, @Nullable Path file)
      throws AccessException {
    return file == null ? List.of() : PemFile.certificates(option, file);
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
