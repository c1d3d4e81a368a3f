package org.etcdbench.core.driver;

import org.etcdbench.cluster.grpc.Certificates;
import org.etcdbench.cluster.grpc.ResettingServer;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.access.TlsMaterial;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Test;

/** Tests that drivers and the control plane explain a TCP reset like a normal close. */
@QuickSystemTest
class ResetTest {
  @Test
  void resetDuringTheHandshakeSuggestsAPlaintextMember() throws Exception {
    try (ResettingServer server = new ResettingServer(null)) {
      Refusals.assertRefused(
          server.endpoint("https"), Access.OPEN, "does not use TLS; try an http:// URL");
    }
  }

  @Test
  void resetBeforeHttp2SuggestsATlsMember() throws Exception {
    try (ResettingServer server = new ResettingServer(null)) {
      Refusals.assertRefused(
          server.endpoint("http"), Access.OPEN, "expects TLS", "try an https:// URL");
    }
  }

  @Test
  void resetAfterTheHandshakeSuggestsAMissingCertificate() throws Exception {
    Certificates certificates = Certificates.shared();
    TlsMaterial trusting = certificates.client();
    try (ResettingServer server =
        new ResettingServer(certificates.server(Certificates.protocols("h2")))) {
      Refusals.assertRefused(
          server.endpoint("https"),
          new Access(trusting, null),
          "requires a client certificate; specify --cert and --key");
    }
  }
}
