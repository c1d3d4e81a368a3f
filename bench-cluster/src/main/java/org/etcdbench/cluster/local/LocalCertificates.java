package org.etcdbench.cluster.local;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Generates a managed cluster's certificates with {@code keytool}: a CA whose key is discarded, one
 * server and peer certificate for all members, and one client certificate.
 */
final class LocalCertificates {
  /** Backdates certificates to tolerate clock skew. */
  private static final Duration BEFORE = Duration.ofMinutes(5);

  private static final DateTimeFormatter DATE =
      DateTimeFormatter.ofPattern("yyyy/MM/dd HH:mm:ss", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** Disables key stretching, which is slow and unnecessary with a random password. */
  private static final String OPTIONS =
      "-J-XX:TieredStopAtLevel=1 -J-Duser.timezone=UTC"
          + " -J-Dkeystore.pkcs12.keyPbeIterationCount=1 -J-Dkeystore.pkcs12.certPbeIterationCount=1"
          + " -J-Dkeystore.pkcs12.macIterationCount=1 -genkeypair -keyalg EC -groupname secp256r1"
          + " -sigalg SHA256withECDSA -validity 365 -storetype PKCS12 -storepass:env PASSWORD";

  private static final String ISSUED =
      "-signer ca -ext bc:c=ca:false -ext ku:c=digitalSignature -ext eku=";
  private static final Pattern IP_ADDRESS = Pattern.compile("[0-9.]+|.*:.*");

  private static final int PASSWORD_BITS = 128;

  private final String password = new BigInteger(PASSWORD_BITS, new SecureRandom()).toString();
  private final Path store;
  private final Instant now;

  private LocalCertificates(Path store, Instant now) {
    this.store = store;
    this.now = now;
  }

  /**
   * Writes {@code ca.crt}, and the certificates and keys for {@code server} and {@code client}.
   *
   * @param names the members' host names and IP addresses, in addition to loopback
   */
  static void write(Path directory, List<String> names, Instant now) throws IOException {
    Path store = directory.resolve("keys.p12");
    try {
      Files.deleteIfExists(store);
      new LocalCertificates(store, now).write(directory, names);
    } catch (GeneralSecurityException e) {
      throw new IOException("cannot generate certificates: " + e.getMessage(), e);
    } finally {
      Files.deleteIfExists(store);
    }
  }

  private void write(Path directory, List<String> names)
      throws IOException, GeneralSecurityException {
    // list the members' names first, because etcd resolves the names in order
    String hosts =
        names.stream()
                .map(name -> (IP_ADDRESS.matcher(name).matches() ? "ip:" : "dns:") + name + ",")
                .collect(Collectors.joining())
            + "dns:localhost,ip:127.0.0.1,ip:::1";
    make("ca", "local authority", "-ext bc:c=ca:true,pathlen:0 -ext ku:c=keyCertSign");
    make("server", "member", ISSUED + "serverAuth,clientAuth -ext san=" + hosts);
    make("client", "client", ISSUED + "clientAuth");
    KeyStore made = KeyStore.getInstance(store.toFile(), password.toCharArray());
    for (String alias : List.of("ca", "server", "client")) {
      SecretFiles.writeCertificate(
          directory.resolve(alias + ".crt"), (X509Certificate) made.getCertificate(alias));
    }
    for (String alias : List.of("server", "client")) {
      SecretFiles.writeKey(
          directory.resolve(alias + ".key"),
          (PrivateKey) made.getKey(alias, password.toCharArray()));
    }
  }

  private void make(String alias, String commonName, String extensions) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home", ""), "bin", "keytool").toString());
    command.addAll(List.of((OPTIONS + " " + extensions).split(" ", -1)));
    command.addAll(List.of("-alias", alias, "-dname", "CN=etcd-bench " + commonName));
    command.addAll(
        List.of("-startdate", DATE.format(now.minus(BEFORE)), "-keystore", store.toString()));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().put("PASSWORD", password);
    Process keytool = builder.start();
    keytool.getOutputStream().close();
    String output = new String(keytool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (keytool.onExit().join().exitValue() != 0) {
      throw new IOException("keytool cannot generate certificates: " + output.strip());
    }
  }
}
