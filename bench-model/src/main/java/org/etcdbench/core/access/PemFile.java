package org.etcdbench.core.access;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.etcdbench.core.text.NoTextException;
import org.etcdbench.core.text.TextFile;

/** Reads PEM files as openssl, cfssl and Kubernetes write them. */
final class PemFile {
  /** About five times the size of a system CA bundle. */
  private static final int MAX_BYTES = 1 << 20;

  /**
   * A marker starts a line, or follows another if a concatenated file lacks its last line break.
   */
  private static final Pattern BEGIN =
      Pattern.compile("(?m)(?:^|(?<=-----))-----BEGIN ([A-Z0-9 ]+)-----");

  /** The start of {@code -----BEGIN} in base64. */
  private static final String ENCODED_BEGIN = "LS0tLS1CRUdJTi";

  private PemFile() {}

  /** The text from a BEGIN marker to its END marker, and the lines between the two. */
  private record Block(String label, String text, String body) {
    boolean isCertificate() {
      return label.equals("CERTIFICATE") || label.equals("X509 CERTIFICATE");
    }

    boolean isKey() {
      return label.endsWith("PRIVATE KEY");
    }

    boolean isEncrypted() {
      return label.startsWith("ENCRYPTED") || body.contains(",ENCRYPTED");
    }
  }

  /** Returns the certificates in file order; fails if there are none. */
  static List<X509Certificate> certificates(String option, Path file) throws AccessException {
    List<X509Certificate> certificates = new ArrayList<>();
    List<Block> all = blocks(option, file);
    for (Block block : all.stream().filter(Block::isCertificate).toList()) {
      InputStream in = new ByteArrayInputStream(block.text().getBytes(StandardCharsets.UTF_8));
      try {
        certificates.add(
            (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in));
      } catch (CertificateException e) {
        throw new AccessException(
            option, file, "invalid PEM: cannot parse a certificate: " + e.getMessage(), e);
      }
    }
    if (certificates.isEmpty()) {
      throw new AccessException(
          option,
          file,
          all.stream().anyMatch(Block::isKey)
              ? "expected a certificate, but the file contains a private key"
              : "the file contains no certificate",
          null);
    }
    return certificates;
  }

  /** The private key in the file: PKCS#8, PKCS#1 or SEC1. */
  static PrivateKey key(String option, Path file) throws AccessException {
    List<Block> all = blocks(option, file);
    Optional<Block> key = all.stream().filter(Block::isKey).findFirst();
    if (key.isEmpty()) {
      throw new AccessException(
          option,
          file,
          all.stream().anyMatch(Block::isCertificate)
              ? "expected a private key, but the file contains a certificate"
              : "the file contains no private key",
          null);
    }
    if (key.get().isEncrypted()) {
      throw new AccessException(
          option,
          file,
          "the key is encrypted; decrypt it first, for example with: openssl pkey -in " + file,
          null);
    }
    try {
      byte[] der = Base64.getDecoder().decode(key.get().body().replaceAll("\\s", ""));
      return PrivateKeys.of(key.get().label(), Der.parse(der));
    } catch (IllegalArgumentException e) {
      throw new AccessException(option, file, "cannot parse the private key: " + e.getMessage(), e);
    }
  }

  private static Block block(String text, MatchResult begin) {
    String label = begin.group(1);
    String marker = "-----END " + label + "-----";
    int end = text.indexOf(marker, begin.end());
    if (end < 0) {
      throw new IllegalArgumentException(marker + " not found");
    }
    String body = text.substring(begin.end(), end);
    if (!body.startsWith("\n")) {
      throw new IllegalArgumentException(
          "the line breaks are missing or written as \\n; save the file with real line breaks");
    }
    return new Block(label, begin.group() + body + marker, body);
  }

  private static List<Block> blocks(String option, Path file) throws AccessException {
    String text = text(option, file);
    if (text.isBlank()) {
      throw new AccessException(option, file, "the file is empty", null);
    }
    String plain = text.lines().map(String::strip).collect(Collectors.joining("\n"));
    List<Block> blocks;
    try {
      blocks = BEGIN.matcher(plain).results().map(begin -> block(plain, begin)).toList();
    } catch (IllegalArgumentException e) {
      throw new AccessException(option, file, "invalid PEM: " + e.getMessage(), e);
    }
    if (blocks.isEmpty()) {
      throw new AccessException(
          option,
          file,
          text.contains(ENCODED_BEGIN)
              ? "the file is base64-encoded PEM, as stored in a Kubernetes Secret; decode it first, for example with base64 -d"
              : "not a PEM file: no line starts with -----BEGIN",
          null);
    }
    return blocks;
  }

  private static String text(String option, Path file) throws AccessException {
    try {
      return TextFile.read(file, MAX_BYTES);
    } catch (NoSuchFileException e) {
      throw new AccessException(option, file, "no such file", e);
    } catch (AccessDeniedException e) {
      throw new AccessException(option, file, "permission denied", e);
    } catch (NoTextException e) {
      String advice =
          Files.isDirectory(file)
              ? ""
              : ". If it is DER or a key store, convert it to PEM with openssl instead";
      throw new AccessException(
          option, file, "not a PEM file: the file " + e.getMessage() + advice, e);
    } catch (IOException e) {
      throw new AccessException(option, file, "cannot read the file: " + e.getMessage(), e);
    }
  }
}
