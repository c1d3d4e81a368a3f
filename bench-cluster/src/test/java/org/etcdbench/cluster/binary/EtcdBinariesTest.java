package org.etcdbench.cluster.binary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.etcdbench.core.time.ManualTime;
import org.etcdbench.testing.tier.Components;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EtcdBinariesTest {
  private final ManualTime time = new ManualTime();
  private final List<String> steps = new ArrayList<>();

  @Test
  void asksTheSourcesInTheirOrder(@TempDir Path dir) throws Exception {
    Path option = Scripts.etcd(dir.resolve("option"), "9.0.1");
    Path variable = Scripts.etcd(dir.resolve("variable"), "9.0.2");
    Path onPath = Scripts.etcd(dir.resolve("bin/etcd"), "9.0.3");
    Path cached = Scripts.etcd(dir.resolve("cache/etcd/9.0.4/etcd"), "9.0.4");
    Map<String, String> path = Map.of("PATH", dir.resolve("bin").toString());
    Map<String, String> both =
        Map.of("PATH", dir.resolve("bin").toString(), "ETCD_BENCH_ETCD", variable.toString());

    assertThat(binaries(both, dir).resolve(new BinaryRequest(option, "")).path()).isEqualTo(option);
    assertThat(binaries(both, dir).resolve(new BinaryRequest(null, "")))
        .isEqualTo(new EtcdBinary(variable, "9.0.2", "named by ETCD_BENCH_ETCD", null));
    BinaryRequest nine = new BinaryRequest(null, "9");
    assertThat(binaries(path, dir).resolve(nine).path()).isEqualTo(onPath);
    assertThat(binaries(Map.of(), dir).resolve(nine).path()).isEqualTo(cached);
  }

  @ParameterizedTest
  @CsvSource({
    "f20bbad, f20bbad",
    "f20bbad-FAILPOINTS, f20bbad",
    "GitNotFound,",
    "Not provided (use ./build instead of go build),"
  })
  void readsTheCommitIfTheBinaryStatesOne(String stated, @Nullable String commit, @TempDir Path dir)
      throws Exception {
    Path etcd =
        Scripts.script(
            dir.resolve("etcd"), "echo 'etcd Version: 3.5.16'; echo 'Git SHA: " + stated + "'");
    EtcdBinaries binaries = binaries(Map.of(), dir);

    assertThat(binaries.gitSha(binaries.resolve(new BinaryRequest(etcd, ""))))
        .isEqualTo(Optional.ofNullable(commit));
  }

  @Test
  void theVariableIsBindingExceptForAnUpgradeToAnotherVersion(@TempDir Path dir) throws Exception {
    Path variable = Scripts.etcd(dir.resolve("variable"), "9.0.2");
    Path cached = Scripts.etcd(dir.resolve("cache/etcd/9.1.0/etcd"), "9.1.0");
    EtcdBinaries binaries = binaries(Map.of("ETCD_BENCH_ETCD", variable.toString()), dir);

    assertThat(binaries.resolveUpgrade("9.1").path()).isEqualTo(cached);
    assertThat(binaries.resolveUpgrade("9.0.2").path()).isEqualTo(variable);
    assertThatThrownBy(() -> binaries.resolveUpgrade("9.2"))
        .hasMessageStartingWith("no etcd binary found for version 9.2");
    assertThatThrownBy(() -> binaries.resolve(new BinaryRequest(null, "9.1")))
        .hasMessageContaining("is etcd 9.0.2, but etcd 9.1 was requested");
  }

  @Test
  void takesTheDefaultVersionBeforeAnyOther(@TempDir Path dir) throws Exception {
    Scripts.etcd(dir.resolve("bin/etcd"), "3.6.4");
    Scripts.etcd(dir.resolve("cache/etcd/3.5.99/etcd"), "3.5.99");
    Path wanted = Scripts.etcd(dir.resolve("cache/etcd/3.5.16/etcd"), "3.5.16");

    assertThat(binaries(path(dir), dir).resolve(new BinaryRequest(null, "")))
        .isEqualTo(
            new EtcdBinary(wanted, EtcdBinaries.DEFAULT_VERSION, "found in the cache", null));
  }

  @Test
  void compactionHasADefaultWithoutTheCompactionBug(@TempDir Path dir) throws Exception {
    Scripts.etcd(dir.resolve("cache/etcd/3.5.16/etcd"), "3.5.16");
    Scripts.etcd(dir.resolve("cache/etcd/3.5.30/etcd"), "3.5.30");
    EtcdBinaries binaries = binaries(path(dir), dir);

    assertThat(binaries.resolveForCompaction(new BinaryRequest(null, "")).version())
        .isEqualTo("3.5.30");
    assertThat(binaries.resolveForCompaction(new BinaryRequest(null, "3.5.16")).version())
        .isEqualTo("3.5.16");
  }

  @Test
  void compactionPrefersADownloadToAVersionWithTheBug(@TempDir Path dir) throws Exception {
    Scripts.etcd(dir.resolve("bin/etcd"), "3.5.18");
    DistributionSourceTest.apt(
        dir, "echo 'etcd-server | 3.5.30-1 | http://example.org forky/main Packages'");

    assertThat(binaries(path(dir), dir).resolveForCompaction(new BinaryRequest(null, "")).version())
        .isEqualTo("3.5.30");
    assertThat(VersionPrefix.COMPACTION_FIXED.matches("3.5.18")).isFalse();
    assertThat(VersionPrefix.COMPACTION_FIXED.matches("3.5.19")).isTrue();
  }

  @Test
  void compactionReportsAFallbackToAVersionWithTheBug(@TempDir Path dir) throws Exception {
    Scripts.etcd(dir.resolve("bin/etcd"), "3.5.16");

    assertThat(binaries(path(dir), dir).resolveForCompaction(new BinaryRequest(null, "")).notice())
        .startsWith("using etcd 3.5.16 instead of 3.5.30, which could not be fetched");
  }

  @ParameterizedTest
  @CsvSource({
    "latest, false, 3.6.4 3.7.0 3.7.2, 3.6.4",
    "latest, false, 3.6.4 3.7.3, 3.7.3",
    "latest, false, 3.5.15 3.5.16, 3.5.16",
    "latest, true, 3.5.15 3.5.16, 3.5.15",
    "3.7, false, 3.7.3, 3.7.3",
    "3, false, 3.6.4, 3.6.4",
    "3.7.1, false, 3.7.3, 3.7.1",
    "'', false, 3.6.4, 3.6.4"
  })
  void avoidsAKnownRegressionUnlessItIsNamed(
      String asked, boolean compacts, String cached, String chosen, @TempDir Path dir)
      throws Exception {
    Scripts.etcd(dir.resolve("bin/etcd"), "3.7.1");
    for (String version : cached.split(" ", -1)) {
      Scripts.etcd(dir.resolve("cache/etcd/" + version + "/etcd"), version);
    }
    EtcdBinaries binaries = binaries(path(dir), dir);
    BinaryRequest request = new BinaryRequest(null, asked);

    EtcdBinary found =
        compacts ? binaries.resolveForCompaction(request) : binaries.resolve(request);

    assertThat(found.version()).isEqualTo(chosen);
  }

  @Test
  void aKnownRegressionIsALastResortForAPartialVersionButNotForLatest(@TempDir Path dir)
      throws Exception {
    Path affected = Scripts.etcd(dir.resolve("bin/etcd"), "3.7.1");
    Files.createSymbolicLink(dir.resolve("bin/tar"), Components.program("tar"));
    EtcdBinaries binaries = binaries(path(dir), dir);

    assertThat(binaries.resolve(new BinaryRequest(null, "3.7")).notice()).contains("etcd#22607");
    assertThat(steps).containsExactly("fetching http://127.0.0.1:1/v3.7.5/SHA256SUMS");
    assertThat(binaries.resolve(new BinaryRequest(affected, "3.7")).notice()).isNull();
    assertThatThrownBy(() -> binaries.resolve(new BinaryRequest(null, "latest")))
        .hasMessageContaining("--etcd-version 3.7.1");
  }

  @Test
  void explainsAFallbackToTheNewestVersion(@TempDir Path dir) throws Exception {
    Scripts.etcd(dir.resolve("bin/etcd"), "3.5.9");
    Scripts.etcd(dir.resolve("cache/etcd/3.4.23/etcd"), "3.4.23");
    Path newest = Scripts.etcd(dir.resolve("cache/etcd/3.5.10/etcd"), "3.5.10");

    assertThat(binaries(path(dir), dir).resolve(new BinaryRequest(null, "")))
        .isEqualTo(
            new EtcdBinary(
                newest,
                "3.5.10",
                "found in the cache, instead of 3.5.16",
                "using etcd 3.5.10 instead of 3.5.16, which could not be fetched: the"
                    + " distribution's package"
                    + " etcd-server: apt-get is not on the PATH; upstream release: tar is not on"
                    + " the PATH"));
  }

  @Test
  void prefersADownloadToAnUnmaintainedVersion(@TempDir Path dir) throws Exception {
    Scripts.etcd(dir.resolve("bin/etcd"), "3.4.23");
    DistributionSourceTest.apt(
        dir, "echo 'etcd-server | 3.5.30-1 | http://example.org trixie/main Packages'");

    EtcdBinary found = binaries(path(dir), dir).resolve(new BinaryRequest(null, ""));

    assertThat(found.version()).isEqualTo("3.5.30");
    assertThat(found.notice())
        .startsWith("using etcd 3.5.30 instead of 3.5.16, which could not be fetched");
  }

  @Test
  void usesAnUnmaintainedVersionAsALastResort(@TempDir Path dir) throws Exception {
    Path old = Scripts.etcd(dir.resolve("bin/etcd"), "3.4.23");

    EtcdBinary found = binaries(path(dir), dir).resolve(new BinaryRequest(null, ""));

    assertThat(found.path()).isEqualTo(old);
    assertThat(found.notice()).startsWith("using etcd 3.4.23 instead of 3.5.16, ");
  }

  @Test
  void triesAFailedDownloadAgainAfterAnHour(@TempDir Path dir) throws Exception {
    Scripts.etcd(dir.resolve("bin/etcd"), "3.4.23");
    Files.createSymbolicLink(dir.resolve("bin/tar"), Components.program("tar"));
    EtcdBinaries binaries = binaries(path(dir), dir);
    binaries.resolve(new BinaryRequest(null, ""));
    assertThat(steps).containsExactly("fetching http://127.0.0.1:1/v3.5.16/SHA256SUMS");

    time.advance(Duration.ofMinutes(12));
    assertThat(binaries.resolve(new BinaryRequest(null, "")).notice())
        .startsWith(
            "using etcd 3.4.23 instead of 3.5.16, which could not be fetched 12 min ago (next"
                + " attempt in 48 min): the distribution's package etcd-server: apt-get is not on the PATH;"
                + " upstream release: http://127.0.0.1:1/");
    assertThat(steps).hasSize(1);

    time.advance(Duration.ofMinutes(48));
    binaries.resolve(new BinaryRequest(null, ""));
    assertThat(steps).hasSize(2);
  }

  @Test
  void triesAFailedDownloadAtOnceWhereThereIsNothingElse(@TempDir Path dir) throws Exception {
    Path tar = Files.createDirectories(dir.resolve("bin")).resolve("tar");
    Files.createSymbolicLink(tar, Components.program("tar"));
    EtcdBinaries binaries = binaries(path(dir), dir);

    for (int i = 0; i < 2; i++) {
      assertThatThrownBy(() -> binaries.resolve(new BinaryRequest(null, "")))
          .isInstanceOf(EtcdNotFoundException.class)
          .hasMessageContaining(
              "allow access to github.com to download the upstream release v3.5.16");
    }
    assertThat(steps).hasSize(2);
  }

  private static Map<String, String> path(Path dir) {
    return Map.of("PATH", dir.resolve("bin").toString());
  }

  @Test
  void skipsAnotherVersionOnThePath(@TempDir Path dir) throws Exception {
    Scripts.etcd(dir.resolve("bin/etcd"), "3.4.23");
    Path cached = Scripts.etcd(dir.resolve("cache/etcd/3.5.16/etcd"), "3.5.16");
    Map<String, String> environment = Map.of("PATH", dir.resolve("bin").toString());

    assertThat(binaries(environment, dir).resolve(new BinaryRequest(null, "3.5")).path())
        .isEqualTo(cached);
  }

  @Test
  void doesNotReplaceAWrongVariable(@TempDir Path dir) {
    Scripts.etcd(dir.resolve("bin/etcd"), "3.5.16");
    Path none = dir.resolve("none");
    Map<String, String> environment =
        Map.of("PATH", dir.resolve("bin").toString(), "ETCD_BENCH_ETCD", none.toString());

    assertThatThrownBy(() -> binaries(environment, dir).resolve(new BinaryRequest(null, "")))
        .isInstanceOf(EtcdNotFoundException.class)
        .hasMessage("ETCD_BENCH_ETCD: " + none + " does not exist");
  }

  @Test
  void namesEverySourceAndEveryRemedyOnOneScreen(@TempDir Path dir) {
    EtcdNotFoundException error =
        catchThrowableOfType(
            EtcdNotFoundException.class,
            () -> binaries(Map.of(), dir).resolve(new BinaryRequest(null, "3.5")));

    Path cache = dir.resolve("cache/etcd");
    assertThat(error.getMessage().lines())
        .containsExactly(
            "no etcd binary found for version 3.5; searched:",
            "  --etcd: not set",
            "  ETCD_BENCH_ETCD: not set",
            "  etcd on the PATH: not found",
            "  cache " + cache + ": empty",
            "  the distribution's package etcd-server: apt-get is not on the PATH",
            "  upstream release: specify a full version with --etcd-version",
            "to fix this, do one of the following:",
            "  - specify a binary with --etcd <path> or the environment variable"
                + " ETCD_BENCH_ETCD=<path>",
            "  - install etcd on the PATH, see https://etcd.io/docs/latest/install/",
            "  - copy a binary (works offline) to " + cache + "/<x.y.z>/etcd",
            "  - on Debian or Ubuntu: make sure that apt-get, apt-cache and dpkg-deb are"
                + " installed and the mirror is reachable",
            "  - download an upstream release with --etcd-version <x.y.z>",
            "  - omit --etcd-version to accept any version");
  }

  @Test
  void suggestsAnotherCacheIfNothingCanBeStoredInIt(@TempDir Path dir) throws Exception {
    // unlike a directory's mode, this also stops root
    Files.createFile(dir.resolve("cache"));

    assertThatThrownBy(() -> binaries(Map.of(), dir).resolve(new BinaryRequest(null, "3.5")))
        .hasMessageContaining("following:\n  - set ETCD_BENCH_CACHE to a directory")
        .hasMessageNotContaining("copy a binary");
  }

  @Test
  void namesTheReleaseThatCouldNotBeFetched(@TempDir Path dir) throws Exception {
    Files.createSymbolicLink(
        Files.createDirectories(dir.resolve("bin")).resolve("tar"), Components.program("tar"));
    Map<String, String> environment = Map.of("PATH", dir.resolve("bin").toString());

    assertThatThrownBy(() -> binaries(environment, dir).resolve(new BinaryRequest(null, "3.5.16")))
        .isInstanceOf(EtcdNotFoundException.class)
        .hasMessageContaining("upstream release: http://127.0.0.1:1/v3.5.16/SHA256SUMS cannot be")
        .hasMessageContaining("allow access to github.com to download the upstream release v3.5.16")
        .hasMessageContaining(dir.resolve("cache/etcd/3.5.16/etcd").toString());
  }

  @Test
  void findsTheCacheDirectoryInTheEnvironment() {
    Map<String, String> own =
        Map.of("ETCD_BENCH_CACHE", "/own", "XDG_CACHE_HOME", "/xdg", "HOME", "/home/u");
    Map<String, String> xdg = Map.of("XDG_CACHE_HOME", "/xdg", "HOME", "/home/u");
    Map<String, String> home = Map.of("XDG_CACHE_HOME", "relative", "HOME", "/home/u");

    assertThat(EtcdBinaries.defaultCacheDir(own)).isEqualTo(Path.of("/own"));
    assertThat(EtcdBinaries.defaultCacheDir(xdg)).isEqualTo(Path.of("/xdg/etcd-bench"));
    assertThat(EtcdBinaries.defaultCacheDir(home)).isEqualTo(Path.of("/home/u/.cache/etcd-bench"));
  }

  /** Nothing listens on port 1, so no test leaves this machine. */
  private EtcdBinaries binaries(Map<String, String> environment, Path dir) {
    return EtcdBinaries.of(
        environment,
        dir.resolve("cache"),
        steps::add,
        dir,
        URI.create("http://127.0.0.1:1/"),
        time);
  }
}
