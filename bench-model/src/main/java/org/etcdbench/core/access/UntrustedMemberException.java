package org.etcdbench.core.access;

import java.security.cert.CertificateException;
import org.jspecify.annotations.Nullable;

/** Thrown if a member's certificate fails verification. The message is for users. */
public final class UntrustedMemberException extends CertificateException {
  private static final long serialVersionUID = 1L;

  UntrustedMemberException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
