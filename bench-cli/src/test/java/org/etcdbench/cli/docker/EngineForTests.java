package org.etcdbench.cli.docker;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.BuildImageResultCallback;
import com.github.dockerjava.api.exception.NotFoundException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.binary.EtcdBinary;
import org.etcdbench.testing.tier.Components;
import org.jspecify.annotations.Nullable;

/** Provides the Docker engine and builds test images from the local etcd, without pulling. */
public final class EngineForTests {
  private static final String REPOSITORY = "etcd-bench-test";
  private static final Pattern LIBRARY = Pattern.compile("(/\\S+) \\(0x");
  private static final int PLAIN = 0100644;
  private static final int EXECUTABLE = 0100755;
  private static final long LIMIT_SECONDS = 60;

  private EngineForTests() {}

  /** The engine; see {@link Components#missing} for a machine without one. */
  static Engine connect() {
    try {
      return Engine.connect(System.getenv());
    } catch (ClusterException e) {
      throw Components.missing("no Docker engine responds: " + e.getMessage());
    }
  }

  /** The name of an image with an etcd. */
  public static String etcdImage() throws Exception {
    EtcdBinary etcd = EtcdForTests.any();
    try (Engine engine = connect()) {
      return image(engine.client(), etcd.version(), etcd.path());
    }
  }

  /** The name of an image without an etcd. */
  static String imageWithoutEtcd() throws Exception {
    try (Engine engine = connect()) {
      return image(engine.client(), "none", null);
    }
  }

  private static String image(DockerClient client, String tag, @Nullable Path etcd)
      throws Exception {
    String name = REPOSITORY + ":" + tag;
    try {
      client.inspectImageCmd(name).exec();
    } catch (NotFoundException e) {
      client
          .buildImageCmd(new ByteArrayInputStream(context(etcd)))
          .withTags(Set.of(name))
          .exec(new BuildImageResultCallback())
          .awaitImageId(LIMIT_SECONDS, TimeUnit.SECONDS);
    }
    return name;
  }

  /** Creates a build context that needs no base image. */
  private static byte[] context(@Nullable Path etcd) throws Exception {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (TarArchiveOutputStream tar = new TarArchiveOutputStream(bytes)) {
      put(tar, "Dockerfile", ascii("FROM scratch\nCOPY root/ /\n"), PLAIN);
      // Go's resolver reads this file to decide whether to use DNS for peer names
      put(tar, "root/etc/nsswitch.conf", ascii("hosts: files dns\n"), PLAIN);
      if (etcd != null) {
        put(tar, "root/usr/local/bin/etcd", Files.readAllBytes(etcd), EXECUTABLE);
        for (Path library : libraries(etcd)) {
          put(tar, "root" + library, Files.readAllBytes(library), EXECUTABLE);
        }
      }
    }
    return bytes.toByteArray();
  }

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }

  private static void put(TarArchiveOutputStream tar, String name, byte[] content, int mode)
      throws IOException {
    TarArchiveEntry entry = new TarArchiveEntry(name);
    entry.setSize(content.length);
    entry.setMode(mode);
    tar.putArchiveEntry(entry);
    tar.write(content);
    tar.closeArchiveEntry();
  }

  /** Returns a binary's shared libraries; empty for a static binary. */
  private static List<Path> libraries(Path binary) throws IOException, InterruptedException {
    Process ldd = new ProcessBuilder("ldd", binary.toString()).redirectErrorStream(true).start();
    String output = new String(ldd.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return ldd.waitFor() != 0
        ? List.of()
        : LIBRARY.matcher(output).results().map(found -> Path.of(found.group(1))).toList();
  }
}
