package org.etcdbench.core.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.etcdbench.testing.tier.Components;

/** Generates keys and certificates with openssl, as operators do. */
public final class OpenSsl {
  private OpenSsl() {}

  /** Runs openssl in the given directory. */
  public static void run(Path directory, String... args) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(Components.program("openssl").toString()));
    command.addAll(List.of(args));
    Process process =
        new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true).start();
    process.getOutputStream().close();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(said).isZero();
  }

  /** Writes {@code NAME.key} and a self-signed {@code NAME.crt} that is valid for two days. */
  public static void selfSigned(Path directory, String name, String... algorithm)
      throws IOException, InterruptedException {
    List<String> args =
        new ArrayList<>(List.of("req", "-x509", "-nodes", "-days", "2", "-subj", "/CN=" + name));
    args.addAll(List.of(algorithm));
    args.addAll(List.of("-keyout", name + ".key", "-out", name + ".crt"));
    run(directory, args.toArray(String[]::new));
  }

  /** Writes an EC {@code NAME.key}, and a {@code NAME.crt} with one extension that a CA signs. */
  public static void issue(Path directory, String name, String issuer, String extension)
      throws IOException, InterruptedException {
    Files.writeString(directory.resolve(name + ".ext"), extension);
    for (String command :
        List.of(
            "req -new -nodes -newkey ec -pkeyopt ec_paramgen_curve:P-256 -subj /CN=NAME"
                + " -keyout NAME.key -out NAME.csr",
            "x509 -req -in NAME.csr -CA ISSUER.crt -CAkey ISSUER.key -CAcreateserial -days 2"
                + " -extfile NAME.ext -out NAME.crt")) {
      run(directory, command.replace("NAME", name).replace("ISSUER", issuer).split(" ", -1));
    }
  }

  /**
   * Writes {@code ca.crt}, {@code expired.key} and a CA-signed {@code expired.crt} that was valid
   * only on 1 January 2020.
   */
  public static void expired(Path directory, String ip) throws IOException, InterruptedException {
    selfSigned(directory, "ca", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256");
    run(
        directory,
        "req",
        "-new",
        "-nodes",
        "-newkey",
        "ec",
        "-pkeyopt",
        "ec_paramgen_curve:P-256",
        "-subj",
        "/CN=expired",
        "-keyout",
        "expired.key",
        "-out",
        "expired.csr");
    Files.writeString(directory.resolve("index.txt"), "");
    Files.writeString(directory.resolve("serial"), "01");
    Files.writeString(
        directory.resolve("ca.cnf"),
        """
        [ca]
        default_ca = own
        [own]
        database = index.txt
        serial = serial
        new_certs_dir = .
        default_md = sha256
        policy = any
        x509_extensions = host
        [any]
        commonName = supplied
        [host]
        subjectAltName = IP:%s
        """
            .formatted(ip));
    run(
        directory,
        "ca",
        "-batch",
        "-notext",
        "-config",
        "ca.cnf",
        "-cert",
        "ca.crt",
        "-keyfile",
        "ca.key",
        "-in",
        "expired.csr",
        "-out",
        "expired.crt",
        "-startdate",
        "20200101000000Z",
        "-enddate",
        "20200102000000Z");
  }
}
