package org.etcdbench.core.access;

import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.HexFormat;
import java.util.List;

/**
 * Parses private keys. Java supports only PKCS#8 (RFC 5208), so PKCS#1 and SEC1 keys are first
 * wrapped with an algorithm identifier.
 */
final class PrivateKeys {
  /** rsaEncryption, without parameters (RFC 8017, A.1). */
  private static final Der RSA =
      Der.parse(HexFormat.of().parseHex("300d06092a864886f70d0101010500"));

  /** id-ecPublicKey (RFC 5480). */
  private static final Der EC = Der.parse(HexFormat.of().parseHex("06072a8648ce3d0201"));

  /** The tag of the curve parameter in a SEC1 key (RFC 5915). */
  private static final int CURVE = 0xa0;

  private static final List<String> ALGORITHMS = List.of("RSA", "EC", "EdDSA", "RSASSA-PSS");

  private PrivateKeys() {}

  /**
   * Parses the key in a PEM block.
   *
   * @throws IllegalArgumentException if the key is invalid or unsupported
   */
  static PrivateKey of(String label, Der key) {
    Der pkcs8 =
        switch (label) {
          case "RSA PRIVATE KEY" -> pkcs8(RSA, key);
          case "EC PRIVATE KEY" -> pkcs8(Der.sequence(EC, curve(key)), key);
          default -> key;
        };
    IllegalArgumentException none =
        new IllegalArgumentException(
            "the key type must be one of " + String.join(", ", ALGORITHMS));
    for (String algorithm : ALGORITHMS) {
      try {
        return KeyFactory.getInstance(algorithm)
            .generatePrivate(new PKCS8EncodedKeySpec(pkcs8.encoded()));
      } catch (GeneralSecurityException e) {
        none.addSuppressed(e);
      }
    }
    throw none;
  }

  private static Der curve(Der key) {
    return key.parts().stream()
        .filter(part -> part.tag() == CURVE)
        .flatMap(part -> part.parts().stream())
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("the EC key does not specify a curve"));
  }

  private static Der pkcs8(Der algorithm, Der key) {
    return Der.sequence(
        Der.of(Der.INTEGER, (byte) 0), algorithm, Der.of(Der.OCTETS, key.encoded()));
  }
}
