package org.etcdbench.core.result;

import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Where and with what a result was measured.
 *
 * @param toolVersion version of this harness
 * @param driver name of the driver that sent the requests
 * @param driverDetail its library and settings, as one line
 * @param cluster where the members came from, as one line
 * @param etcdVersion version of the members; several are joined by {@code ,}
 * @param etcdOrigin how the binary was found; empty for members that were there before
 * @param osName operating system
 * @param osVersion its kernel's version
 * @param arch machine architecture
 * @param cpuModel processor; empty if unknown
 * @param cpus processors available to the generator
 * @param memoryBytes physical memory; 0 if unknown
 * @param jvm name and version of the Java runtime
 * @param jvmArgs its arguments, without our own system properties and without values of secrets
 * @param dataFileSystem type of the file system that members of ours wrote to; empty for others
 * @param cpuLimit how many of its processors the generator could keep busy, where its control
 *     groups let it have less time than that of {@code cpus}; null where they did not, or where
 *     that is not known
 * @param memberCpus how much of the machine's CPUs each managed member could use; null for others,
 *     and where nobody wrote it down
 * @param peerDelay how far members of ours were kept from each other; null where nobody did that
 * @param clusterKind null in results that predate this field, see {@link #kindOfCluster()}
 * @param cpuTopology null where the system does not report it, and in results that predate this
 *     field
 * @param hosts null unless the members were started over SSH
 * @param whatIf the profile keys that made members unequal, as one line; null if there were none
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
    @Nullable String whatIf) {
  /** With members that were not started over SSH. */
  public Environment(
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
      @Nullable CpuTopology cpuTopology) {
    this(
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
        null,
        null);
  }

  /** Without a known CPU topology. */
  public Environment(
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
      @Nullable ClusterKind clusterKind) {
    this(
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
        null);
  }

  /** With a cluster that is known only by its description. */
  public Environment(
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
      @Nullable PeerDelayResult peerDelay) {
    this(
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
        null);
  }

  /** Of members whose share of the CPUs is not known, and that nobody kept apart. */
  public Environment(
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
      @Nullable Double cpuLimit) {
    this(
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
        null,
        null);
  }

  /** Where no limit of CPU time is known. */
  public Environment(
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
      String dataFileSystem) {
    this(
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
        null);
  }

  public Environment {
    Objects.requireNonNull(toolVersion, "toolVersion is null");
    Objects.requireNonNull(driver, "driver is null");
    jvmArgs = List.copyOf(jvmArgs);
  }

  /**
   * How many processors the generator could keep busy, such as {@code 2}, or {@code 1.5} where its
   * control groups let it have no more; empty if that is not known.
   */
  public String usableCpus() {
    if (cpuLimit != null) {
      return BigDecimal.valueOf(cpuLimit).stripTrailingZeros().toPlainString();
    }
    return cpus == 0 ? "" : Integer.toString(cpus);
  }

  /** How much of the CPUs each managed member could use; empty where that is not known. */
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
}
