package org.etcdbench.core.access;

import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The binary formats of certificates and keys, and the commands that convert them to PEM. */
enum BinaryFormat {
  /** The magic numbers of JKS and JCEKS. */
  JAVA_KEY_STORE(
      "feedfeed|cececece",
      "a Java key store",
      "keytool -importkeystore -srckeystore FILE -destkeystore FILE.p12"
          + " && openssl pkcs12 -in FILE.p12 -nodes"),

  /** Begins with version 3 (RFC 7292, 4). */
  PKCS12("SEQUENCE020103", "a PKCS#12 key store", "openssl pkcs12 -in FILE -nodes"),

  /** Begins with the identifier of signed data (RFC 2315, 14). */
  PKCS7(
      "SEQUENCE06092a864886f70d010702",
      "a PKCS#7 certificate bundle",
      "openssl pkcs7 -inform DER -in FILE -print_certs"),

  /** Begins with version 0 or 1, or with a PKCS#5 encryption scheme (RFC 5958, 2 and 3). */
  DER_KEY(
      "SEQUENCE(02010[01]|SEQUENCE06092a864886f70d0105)",
      "a private key in DER format",
      "openssl pkey -inform DER -in FILE"),

  /** Begins with the signed part: an explicit version, or a serial number (RFC 5280, 4.1). */
  DER_CERTIFICATE(
      "SEQUENCESEQUENCE(a003|02)",
      "a certificate in DER format",
      "openssl x509 -inform DER -in FILE");

  /** An ASN.1 sequence's tag and length in hexadecimal; 80 is BER's indefinite length. */
  private static final String SEQUENCE = "30([0-7].|80|81..|82....|83......)";

  private static final int SIGNATURE_BYTES = 32;

  private final Pattern signature;
  private final String description;
  private final String conversion;

  BinaryFormat(String signature, String description, String conversion) {
    this.signature = Pattern.compile(signature.replace("SEQUENCE", SEQUENCE));
    this.description = description;
    this.conversion = conversion;
  }

  /** Recognizes a format by a file's first bytes. */
  static Optional<BinaryFormat> of(byte[] bytes) {
    String start = HexFormat.of().formatHex(bytes, 0, Math.min(SIGNATURE_BYTES, bytes.length));
    return Stream.of(values())
        .filter(format -> format.signature.matcher(start).lookingAt())
        .findFirst();
  }

  /** Names the format, and the command that converts the file. */
  String advice(Path file) {
    return "the file is "
        + description
        + ", not PEM; convert it first, for example with: "
        + (conversion + " -out FILE.pem").replace("FILE", file.toString());
  }
}
