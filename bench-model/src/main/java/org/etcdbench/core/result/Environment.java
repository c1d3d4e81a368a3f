package org.etcdbench.core.result;

import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The hardware and software on which a result was measured.
 *
 * @param toolVersion the etcd-bench version
 * @param driver name of the driver that sent the requests
 * @param driverDetail the driver's library and settings, as one line
 * @param cluster a one-line description of the cluster
 * @param etcdVersion the members' versions, separated by commas
 * @param etcdOrigin how the binary was found; empty for an existing cluster
 * @param osVersion the kernel version
 * @param cpuModel empty if unknown
 * @param cpus processors available to the generator
 * @param memoryBytes physical memory; 0 if unknown
 * @param jvm name and version of the Java runtime
 * @param jvmArgs JVM arguments, without etcd-bench's system properties or secret values
 * @param dataFileSystem file system type of managed members' data; otherwise empty
 * @param cpuLimit the generator's cgroup limit in CPUs; null if unknown or not below {@code cpus}
 * @param memberCpus the CPU share of managed members; null for other members, or if not recorded
 * @param peerDelay the simulated delay between managed members; null if none
 * @param clusterKind null in older results; see {@link #kindOfCluster()}
 * @param cpuTopology null if the system does not report it, and in older results
 * @param hosts null unless the members were started over SSH
 * @param whatIf the profile keys that made members unequal, as one line; null if none
 * @param tlsProvider the TLS implementations of the built-in drivers, separated by commas: {@code
 *     boringssl} or {@code jdk}; null if they used no TLS, and in older results
 * @param extraRunsWithoutSyncs whether etcd-bench turned off the syncs of the members of the extra
 *     runs on one CPU, because the disk was slow; null without such runs, and in older results
 * @param etcdGitSha the commit that {@code etcd --version} states; null if it states none, if
 *     etcd-bench did not choose a binary, and in older results
 * @param methodRevision the revision of the measuring method; null in imported and older results
 * @param driverFingerprint the facts of {@code driverDetail} in words that never change; null in
 *     imported and older results
 * @param memberSetup null without members, and in imported and older results
 */
public record Environment(
    String toolVersion,
    String driver,
    String driverDetail,
    String cluster,
    String etcdVersion,
    String etcdOrigin,
    String osName,
    String osVersion,
    String arch,
    String cpuModel,
    int cpus,
    long memoryBytes,
    String jvm,
    List<String> jvmArgs,
    String dataFileSystem,
    @Nullable Double cpuLimit,
    @Nullable MemberCpus memberCpus,
    @Nullable PeerDelayResult peerDelay,
    @Nullable ClusterKind clusterKind,
    @Nullable CpuTopology cpuTopology,
    @Nullable HostSetup hosts,
    @Nullable String whatIf,
    @Nullable String tlsProvider,
    @Nullable Boolean extraRunsWithoutSyncs,
    @Nullable String etcdGitSha,
    @Nullable Integer methodRevision,
    @Nullable String driverFingerprint,
    @Nullable MemberSetup memberSetup) {

  public Environment {
    Objects.requireNonNull(toolVersion, "toolVersion is null");
    Objects.requireNonNull(driver, "driver is null");
    jvmArgs = List.copyOf(jvmArgs);
  }

  /** Returns the generator's CPU count or cgroup limit, such as {@code 1.5}; empty if unknown. */
  public String usableCpus() {
    if (cpuLimit != null) {
      return BigDecimal.valueOf(cpuLimit).stripTrailingZeros().toPlainString();
    }
    return cpus == 0 ? "" : Integer.toString(cpus);
  }

  /** Returns the CPU share of managed members, if known. */
  public Optional<MemberCpus> sharesOfMembers() {
    return Optional.ofNullable(memberCpus);
  }

  /** Where the members ran; empty if that is unknown, as in an imported result. */
  public Optional<ClusterKind> kindOfCluster() {
    return Optional.ofNullable(clusterKind).or(() -> ClusterKind.ofStoredDescription(cluster));
  }

  /** Whether the members belonged to a cluster that was already running. */
  public boolean existingCluster() {
    return kindOfCluster().filter(kind -> kind.site() == ClusterKind.Site.EXISTING).isPresent();
  }

  /** The members' hosts; empty unless the members were started over SSH. */
  public Optional<HostSetup> hostSetup() {
    return Optional.ofNullable(hosts);
  }

  /** The {@link #tlsProvider}, which is Java's wherever none was recorded; empty without TLS. */
  public Optional<String> usedTlsProvider() {
    return Optional.ofNullable(tlsProvider)
        .or(() -> kindOfCluster().filter(ClusterKind::tls).map(kind -> "jdk"));
  }

  /** The {@link #etcdGitSha}; empty if it is unknown. */
  public Optional<String> etcdCommit() {
    return Optional.ofNullable(etcdGitSha);
  }

  /** Who started the members, and with what; empty if that was not recorded. */
  public Optional<MemberSetup> setup() {
    return Optional.ofNullable(memberSetup);
  }

  /** The text by which drivers are compared. Older results have it as their description. */
  public String comparedDriver() {
    return driverFingerprint == null ? driverDetail : driverFingerprint;
  }

  Environment withEtcdGitSha(String gitSha) {
    return with(gitSha, memberSetup);
  }

  Environment withSetup(MemberSetup setup) {
    return with(etcdGitSha, setup);
  }

  private Environment with(@Nullable String gitSha, @Nullable MemberSetup setup) {
    return new Environment(
        toolVersion,
        driver,
        driverDetail,
        cluster,
        etcdVersion,
        etcdOrigin,
        osName,
        osVersion,
        arch,
        cpuModel,
        cpus,
        memoryBytes,
        jvm,
        jvmArgs,
        dataFileSystem,
        cpuLimit,
        memberCpus,
        peerDelay,
        clusterKind,
        cpuTopology,
        hosts,
        whatIf,
        tlsProvider,
        extraRunsWithoutSyncs,
        gitSha,
        methodRevision,
        driverFingerprint,
        setup);
  }
}
