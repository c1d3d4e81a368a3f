package org.etcdbench.cluster.binary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.etcdbench.core.time.ManualTime;
import org.etcdbench.core.time.SimulatedTime;
import org.etcdbench.core.time.Time;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReleaseSourceTest {
  private static final String FILE = "etcd-v9.9.9-linux-amd64.tar.gz";
  private static final String SUMS = "/releases/v9.9.9/SHA256SUMS";
  private static final VersionPrefix WANTED = VersionPrefix.parse("9.9.9");
  private static final Commands COMMANDS = new Commands(Map.of("PATH", "/usr/bin:/bin"));

  private final Map<String, byte[]> files = new ConcurrentHashMap<>();
  private HttpServer server;

  @BeforeEach
  void serve() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::answer);
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  @Test
  void unpacksTheReleaseIntoTheCache(@TempDir Path dir) throws Exception {
    byte[] release = release(dir, "9.9.9");
    publish(release, sha256(release));

    assertThat(source(dir).find(WANTED))
        .isEqualTo(
            new EtcdBinary(
                dir.resolve("cache/etcd/9.9.9/etcd"),
                "9.9.9",
                "unpacked from the upstream release v9.9.9",
                null));
    assertThat(kept(dir)).containsExactly("9.9.9");
  }

  @Test
  void cachesABinaryForAnotherArchitectureWithoutRunningIt(@TempDir Path dir) throws Exception {
    Path etcd = Files.createDirectories(dir.resolve("etcd-v9.9.9-linux-arm64")).resolve("etcd");
    Files.write(etcd, HexFormat.of().parseHex("7f454c460201010000000000000000000200b700"));
    COMMANDS.run(
        Duration.ofSeconds(20),
        dir,
        List.of(
            COMMANDS.require("tar").toString(), "-czf", "arm.tar.gz", "etcd-v9.9.9-linux-arm64"));
    byte[] release = Files.readAllBytes(dir.resolve("arm.tar.gz"));
    files.put("/releases/v9.9.9/etcd-v9.9.9-linux-arm64.tar.gz", release);
    files.put(
        SUMS,
        (sha256(release) + "  etcd-v9.9.9-linux-arm64.tar.gz\n").getBytes(StandardCharsets.UTF_8));
    LinuxBinaries binaries =
        new LinuxBinaries(
            Map.of("PATH", "/usr/bin:/bin", "ETCD_BENCH_CACHE", dir.resolve("cache").toString()),
            step -> {},
            base());

    EtcdBinary found = binaries.find(LinuxArch.ARM64, "9.9.9");
    files.clear();

    assertThat(found.path())
        .isEqualTo(dir.resolve("cache/etcd-linux-arm64/9.9.9/etcd"))
        .hasSameBinaryContentAs(etcd);
    assertThat(binaries.find(LinuxArch.ARM64, "9.9.9")).isEqualTo(found);
    assertThat(LinuxArch.AMD64.runs(found.path())).isFalse();
  }

  @Test
  void keepsNothingWhenTheChecksumIsWrong(@TempDir Path dir) throws Exception {
    byte[] release = release(dir, "9.9.9");
    publish(release, "0".repeat(64));

    assertThatThrownBy(() -> source(dir).find(WANTED))
        .isInstanceOf(UnavailableException.class)
        .hasMessage(
            "%s has SHA-256 %s, but the published checksum is %s; the download was discarded",
            FILE, sha256(release), "0".repeat(64));
    assertThat(kept(dir)).isEmpty();
  }

  @Test
  void reportsAMissingChecksum(@TempDir Path dir) {
    files.put(SUMS, "00  another-file\n".getBytes(StandardCharsets.UTF_8));

    assertThatThrownBy(() -> source(dir).find(WANTED))
        .isInstanceOf(UnavailableException.class)
        .hasMessage("%s does not list %s", base().resolve("v9.9.9/SHA256SUMS"), FILE);
  }

  @Test
  void reportsAnUnknownRelease(@TempDir Path dir) {
    assertThatThrownBy(() -> source(dir).find(WANTED))
        .isInstanceOf(UnavailableException.class)
        .hasMessage("%s returned HTTP 404", base().resolve("v9.9.9/SHA256SUMS"));
  }

  @Test
  void reportsAnUnreachableServer(@TempDir Path dir) {
    ReleaseSource source = source(dir);
    server.stop(0);

    assertThatThrownBy(() -> source.find(WANTED))
        .isInstanceOf(UnavailableException.class)
        .hasMessageStartingWith(base().resolve("v9.9.9/SHA256SUMS") + " cannot be fetched: ");
  }

  @Test
  void discardsABinaryWithTheWrongVersion(@TempDir Path dir) throws Exception {
    byte[] release = release(dir, "9.9.8");
    publish(release, sha256(release));

    assertThatThrownBy(() -> source(dir).find(WANTED))
        .isInstanceOf(UnavailableException.class)
        .hasMessage("the unpacked binary is etcd 9.9.8, not 9.9.9");
    assertThat(kept(dir)).isEmpty();
  }

  @Test
  void needsAFullVersion(@TempDir Path dir) {
    assertThatThrownBy(() -> source(dir).find(VersionPrefix.parse("9.9")))
        .isInstanceOf(UnavailableException.class)
        .hasMessage("specify a full version with --etcd-version");
  }

  private void answer(HttpExchange exchange) throws IOException {
    byte[] content = files.get(exchange.getRequestURI().getPath());
    if (content == null) {
      exchange.sendResponseHeaders(404, -1);
    } else {
      exchange.sendResponseHeaders(200, content.length);
      exchange.getResponseBody().write(content);
    }
    exchange.close();
  }

  private LatestSearch latest(Path dir, Time time) {
    BinaryCache cache = new BinaryCache(dir.resolve("cache"), new VersionProbe(COMMANDS));
    return new LatestSearch(
        new Sources(List.of(new CacheSource(cache, new VersionProbe(COMMANDS)))),
        source(dir),
        new DistributionSource(
            new Commands(Map.of("PATH", dir.toString())), new AptMachine(dir), cache, step -> {}),
        dir.resolve("stamp"),
        time);
  }

  @Test
  void fetchesTheLatestReleaseAndAsksAgainOnlyAfterADay(@TempDir Path dir) throws Exception {
    SimulatedTime time = new SimulatedTime();
    Scripts.etcd(dir.resolve("cache/etcd/9.9.8/etcd"), "9.9.8");
    Scripts.etcd(dir.resolve("cache/etcd/10.0.0-rc.1/etcd"), "10.0.0-rc.1");
    byte[] release = release(dir, "9.9.9");
    publish(release, sha256(release));
    files.put("/latest/download/SHA256SUMS", files.get(SUMS));

    assertThat(
            latest(dir, time).find(VersionPrefix.LATEST, new ArrayList<>()).orElseThrow().version())
        .isEqualTo("9.9.9");
    files.clear();
    assertThat(
            latest(dir, time).find(VersionPrefix.LATEST, new ArrayList<>()).orElseThrow().notice())
        .isNull();
    time.sleep(Duration.ofDays(1));
    assertThat(
            latest(dir, time).find(VersionPrefix.LATEST, new ArrayList<>()).orElseThrow().notice())
        .startsWith("using etcd 9.9.9 as the latest version, because");
  }

  @Test
  void aRecentSearchThatFoundAnAvoidedReleaseIsRepeated(@TempDir Path dir) throws Exception {
    Scripts.etcd(dir.resolve("cache/etcd/3.5.30/etcd"), "3.5.30");
    Scripts.etcd(dir.resolve("cache/etcd/3.7.1/etcd"), "3.7.1");
    Time time = new ManualTime();
    Files.setLastModifiedTime(Files.createFile(dir.resolve("stamp")), FileTime.from(time.now()));
    byte[] release = release(dir, "9.9.9");
    publish(release, sha256(release));
    files.put("/latest/download/SHA256SUMS", files.get(SUMS));
    VersionPrefix wanted = VersionPrefix.LATEST.avoiding(KnownRegression.relevant(false));

    assertThat(latest(dir, time).find(wanted, new ArrayList<>()).orElseThrow().version())
        .isEqualTo("9.9.9");
  }

  @Test
  void aPatchOfAnOlderBranchThatIsMarkedAsLatestDoesNotHideANewerRelease(@TempDir Path dir)
      throws Exception {
    String sums = "0".repeat(64) + "  etcd-v3.5.33-linux-amd64.tar.gz\n";
    files.put("/latest/download/SHA256SUMS", sums.getBytes(StandardCharsets.UTF_8));

    assertThat(source(dir).latest()).hasToString("3.7.5");
  }

  private void publish(byte[] release, String checksum) {
    files.put("/releases/v9.9.9/" + FILE, release);
    String sums = "0".repeat(64) + "  other.zip\n" + checksum + "  " + FILE + "\n";
    files.put(SUMS, sums.getBytes(StandardCharsets.UTF_8));
  }

  /** Builds an archive in upstream's layout that contains a fake etcd script. */
  private static byte[] release(Path dir, String version) throws Exception {
    Scripts.etcd(dir.resolve("etcd-v9.9.9-linux-amd64/etcd"), version);
    COMMANDS.run(
        Duration.ofSeconds(20),
        dir,
        List.of(
            COMMANDS.require("tar").toString(),
            "-czf",
            "release.tar.gz",
            "etcd-v9.9.9-linux-amd64"));
    return Files.readAllBytes(dir.resolve("release.tar.gz"));
  }

  private static String sha256(byte[] content) throws Exception {
    return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content));
  }

  private static List<String> kept(Path dir) throws IOException {
    try (Stream<Path> entries = Files.list(dir.resolve("cache/etcd"))) {
      return entries.map(entry -> entry.getFileName().toString()).toList();
    }
  }

  private URI base() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/releases/");
  }

  private ReleaseSource source(Path dir) {
    BinaryCache cache = new BinaryCache(dir.resolve("cache"), new VersionProbe(COMMANDS));
    Optional<Platform> platform = Optional.of(new Platform("linux", "amd64"));
    Downloads downloads = new Downloads(new DownloadProxies(Map.of(), new Properties()));
    return new ReleaseSource(base(), platform, COMMANDS, downloads, cache, step -> {});
  }
}
