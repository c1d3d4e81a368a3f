package org.etcdbench.core.access;

import java.io.ByteArrayInputStream;
import java.io.IOException;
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

  private static final Pattern BEGIN = Pattern.compile("(?m)^-----BEGIN ([A-Z0-9 ]+)-----");

  private PemFile() {}

  /** A block between BEGIN and END markers. The value is empty if it is encrypted. */
  private record Block(String label, Optional<Der> value) {
    boolean isCertificate() {
      return label.equals("CERTIFICATE") || label.equals("X509 CERTIFICATE");
    }

    boolean isKey() {
      return label.endsWith("PRIVATE KEY");
    }
  }

  /** Returns the certificates in file order; fails if there are none. */
  static List<X509Certificate> certificates(String option, Path file) throws AccessException {
    List<X509Certificate> certificates = new ArrayList<>();
    List<Block> all = blocks(option, file);
    for (Der value :
        all.stream()
            .filter(Block::isCertificate)
            .flatMap(block -> block.value().stream())
            .toList()) {
      try {
        certificates.add(
            (X509Certificate)
                CertificateFactory.getInstance("X.509")
                    .generateCertificate(new ByteArrayInputStream(value.encoded())));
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
    if (key.get().value().isEmpty()) {
      throw new AccessException(
          option,
          file,
          "the key is encrypted; decrypt it first, for example with: openssl pkey -in " + file,
          null);
    }
    try {
      return PrivateKeys.of(key.get().label(), key.get().value().orElseThrow());
    } catch (IllegalArgumentException e) {
      throw new AccessException(option, file, "cannot parse the private key: " + e.getMessage(), e);
    }
  }

  private static Block block(String text, MatchResult begin) {
    String label = begin.group(1);
    int end = text.indexOf("-----END " + label, begin.end());
    if (end < 0) {
      throw new IllegalArgumentException("-----END " + label + " not found");
    }
    String body = text.substring(begin.end(), end);
    boolean encrypted = label.startsWith("ENCRYPTED") || body.contains(",ENCRYPTED");
    String base64 =
        body.lines()
            .filter(line -> !line.contains(":"))
            .collect(Collectors.joining())
            .replaceAll("\\s", "");
    return new Block(
        label,
        encrypted ? Optional.empty() : Optional.of(Der.parse(Base64.getDecoder().decode(base64))));
  }

  private static List<Block> blocks(String option, Path file) throws AccessException {
    String text = text(option, file);
    if (text.isBlank()) {
      throw new AccessException(option, file, "the file is empty", null);
    }
    String plain = PemText.plain(text);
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
          PemText.isEncoded(text)
              ? "the file is base64-encoded PEM, as stored in a Kubernetes Secret; decode it first, for example with base64 -d"
              : "not a PEM file",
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
      return fromBytes(option, file, e);
    } catch (IOException e) {
      throw new AccessException(option, file, "cannot read the file: " + e.getMessage(), e);
    }
  }

  /** Reads PEM whose comments are in a legacy encoding, or explains why the file is not PEM. */
  private static String fromBytes(String option, Path file, NoTextException notText)
      throws AccessException {
    String problem = "not a PEM file: the file " + notText.getMessage();
    try {
      // A pipe cannot be read twice.
      if (Files.isRegularFile(file) && Files.size(file) <= MAX_BYTES) {
        byte[] bytes = Files.readAllBytes(file);
        String text = new String(bytes, StandardCharsets.ISO_8859_1);
        if (BEGIN.matcher(text).find()) {
          return TextFile.plain(text);
        }
        problem = BinaryFormat.of(bytes).map(format -> format.advice(file)).orElse(problem);
      }
    } catch (IOException e) {
      notText.addSuppressed(e);
    }
    throw new AccessException(option, file, problem, notText);
  }
}
