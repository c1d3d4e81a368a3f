package org.etcdbench.cluster.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.etcdbench.core.access.TlsMaterial;
import org.etcdbench.testing.ChildOutput;
import org.etcdbench.testing.JavaProcess;
import org.etcdbench.testing.tier.Components;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Loads the native libraries in a process whose temporary directory is mounted noexec. */
@SystemTest
@EnabledOnOs(OS.LINUX)
class NoexecIT {
  @TempDir Path directory;

  @Test
  void loadsEpollAndBoringSslFromTheCache() throws Exception {
    assertThat(load(directory.resolve("cache"))).isZero();
  }

  @Test
  void loadsNeitherIfTheCacheIsNoexecToo() throws Exception {
    assertThat(load(directory.resolve("tmp/cache"))).isEqualTo(Load.NO_EPOLL + Load.NO_BORINGSSL);
  }

  private int load(Path cache) throws IOException, InterruptedException {
    Path temporary = Files.createDirectory(directory.resolve("tmp"));
    Components.require(
        ChildOutput.run(withNoexec(temporary, List.of("true"))) == 0,
        "this user cannot mount a file system in a namespace");
    ProcessBuilder builder = withNoexec(temporary, JavaProcess.command(Load.class));
    builder.environment().put("JDK_JAVA_OPTIONS", "'-Djava.io.tmpdir=" + temporary + "'");
    builder.environment().put("ETCD_BENCH_CACHE", cache.toString());
    builder.environment().remove("XDG_RUNTIME_DIR");
    return ChildOutput.run(builder);
  }

  private static ProcessBuilder withNoexec(Path mount, List<String> command) {
    List<String> all =
        new ArrayList<>(
            List.of(
                Components.program("unshare").toString(),
                "--map-root-user",
                "--mount",
                "sh",
                "-c",
                "mount -t tmpfs -o noexec tmpfs \"$0\" && exec \"$@\"",
                mount.toString()));
    all.addAll(command);
    return new ProcessBuilder(all);
  }

  /** Exits with the sum of the codes of the libraries that do not load. */
  static final class Load {
    static final int NO_EPOLL = 10;
    static final int NO_BORINGSSL = 20;

    private Load() {}

    public static void main(String[] args) {
      int code = NettyTransport.fastest() == NettyTransport.EPOLL ? 0 : NO_EPOLL;
      try {
        TlsProvider.BORINGSSL.context(TlsMaterial.DEFAULT);
      } catch (IllegalStateException e) {
        code += NO_BORINGSSL;
      }
      System.exit(code);
    }
  }
}
