package org.etcdbench.core.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.HexFormat;
import java.util.List;
import org.etcdbench.core.tier.QuickSystemTest;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests binary files as openssl and Java write them. */
@QuickSystemTest
class BinaryFormatTest {
  @TempDir static Path dir;

  @BeforeAll
  static void makeFiles() throws Exception {
    OpenSsl.selfSigned(dir, "rsa", "-newkey", "rsa:2048");
    OpenSsl.issue(dir, "ec", "rsa", "extendedKeyUsage=clientAuth");
    for (String command :
        List.of(
            "pkcs12 -export -in ec.crt -inkey ec.key -passout pass:x -out openssl.p12",
            "x509 -in ec.crt -outform DER -out certificate.der",
            "crl2pkcs7 -nocrl -certfile ec.crt -outform DER -out bundle.p7b",
            "pkey -in rsa.key -outform DER -out rsa.der",
            "ec -in ec.key -outform DER -out ec.der",
            "pkcs8 -topk8 -in ec.key -passout pass:x -outform DER -out encrypted.der")) {
      OpenSsl.run(dir, command.split(" ", -1));
    }
    for (String type : List.of("jks", "jceks", "pkcs12")) {
      KeyStore store = KeyStore.getInstance(type);
      store.load(null, null);
      store.setCertificateEntry("ca", PemFile.certificates("cert", dir.resolve("rsa.crt")).get(0));
      try (OutputStream out = Files.newOutputStream(dir.resolve("java." + type))) {
        store.store(out, "example".toCharArray());
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "openssl.p12, PKCS12",
    "java.pkcs12, PKCS12",
    "java.jks, JAVA_KEY_STORE",
    "java.jceks, JAVA_KEY_STORE",
    "bundle.p7b, PKCS7",
    "certificate.der, DER_CERTIFICATE",
    "rsa.der, DER_KEY",
    "ec.der, DER_KEY",
    "encrypted.der, DER_KEY"
  })
  void refusesABinaryFileWithTheAdviceForItsFormat(String name, BinaryFormat format) {
    Path file = dir.resolve(name);

    assertThatThrownBy(() -> PemFile.certificates("cacert", file))
        .isInstanceOf(AccessException.class)
        .hasMessageEndingWith(format.advice(file));
    assertThatThrownBy(() -> PemFile.key("key", file)).hasMessageEndingWith(format.advice(file));
  }

  @ParameterizedTest
  @CsvSource({"''", "30", "3082", "fffe0001"})
  void recognizesNoFormatInOtherBytes(String hex) {
    assertThat(BinaryFormat.of(HexFormat.of().parseHex(hex))).isEmpty();
  }
}
