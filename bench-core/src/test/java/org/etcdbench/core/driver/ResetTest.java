package org.etcdbench.core.driver;

import org.etcdbench.core.access.Access;
import org.etcdbench.core.access.TlsMaterial;
import org.junit.jupiter.api.Test;

/** Tests that drivers and the control plane explain a TCP reset like a normal close. */
class ResetTest {
  @Test
  void inPlaceOfTheTlsHandshakeIsOfAMemberWithoutTls() throws Exception {
    try (ResettingServer server = new ResettingServer(null)) {
      Refusals.letsNobodyIn(
          server.endpoint("https"), Access.OPEN, "does not use TLS; try an http:// URL");
    }
  }

  @Test
  void inPlaceOfHttp2IsOfAMemberThatExpectsTls() throws Exception {
    try (ResettingServer server = new ResettingServer(null)) {
      Refusals.letsNobodyIn(
          server.endpoint("http"), Access.OPEN, "expects TLS", "try an https:// URL");
    }
  }

  @Test
  void rightAfterTheTlsHandshakeIsOfAMemberThatDemandsACertificate() throws Exception {
    Certificates certificates = Certificates.shared();
    TlsMaterial trusting = certificates.client();
    try (ResettingServer server =
        new ResettingServer(certificates.server(Certificates.protocols("h2")))) {
      Refusals.letsNobodyIn(
          server.endpoint("https"),
          new Access(trusting, null),
          "requires a client certificate; specify --cert and --key");
    }
  }
}
