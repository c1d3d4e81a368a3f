package org.etcdbench.core.access;

import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.HexFormat;
import java.util.Map;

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

  /** Java's names for the identifiers of RSA, EC, Ed25519 and Ed448 (RFC 8410). */
  private static final Map<String, String> ALGORITHMS =
      Map.of(
          "06092a864886f70d010101", "RSA",
          "06072a8648ce3d0201", "EC",
          "06032b6570", "EdDSA",
          "06032b6571", "EdDSA");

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
    try {
      return KeyFactory.getInstance(algorithm(pkcs8))
          .generatePrivate(new PKCS8EncodedKeySpec(pkcs8.encoded()));
    } catch (GeneralSecurityException e) {
      throw new IllegalArgumentException("the key is damaged, or its curve is not supported", e);
    }
  }

  private static String algorithm(Der pkcs8) {
    return pkcs8.parts().stream()
        .filter(part -> part.tag() == Der.SEQUENCE)
        .flatMap(identifier -> identifier.parts().stream())
        .findFirst()
        .map(oid -> ALGORITHMS.get(HexFormat.of().formatHex(oid.encoded())))
        .orElseThrow(() -> new IllegalArgumentException("the key type must be RSA, EC or EdDSA"));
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
