package org.etcdbench.core.result;

import static org.etcdbench.core.util.Units.BYTES_PER_GIB;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The environment properties used by {@code compare --by} and in fingerprints. */
public enum EnvironmentKey {
  /** Version of the members. */
  ETCD_VERSION(true),
  /** The cluster's kind, security and simulated conditions, excluding hosts and addresses. */
  CLUSTER(true),
  /** Processor model. */
  CPU_MODEL(true),
  /** Number of CPUs available to the generator. */
  CPUS(true),
  /** CPU share of each managed member, or {@code shared}. */
  MEMBER_CPUS(true),
  /** Physical memory, rounded to GiB because kernels reserve different amounts. */
  MEMORY(true),
  /** Operating system. */
  OS(true),
  /** Machine architecture. */
  ARCH(true),
  /** File system type of managed members' data directories. */
  FILE_SYSTEM(true),
  /** Simulated network delay between managed members. */
  PEER_DELAY(true),
  /** Major version of the Java runtime. */
  JAVA(true),
  /** Version of the kernel. */
  KERNEL(false),
  /** Full name and version of the Java runtime. */
  JVM(false),
  /** JVM arguments. */
  JVM_ARGS(false),
  /** Full description of the cluster. */
  MEMBERS_FROM(false),
  /** The etcd-bench version. */
  TOOL_VERSION(false);

  /** The value of a property that was not recorded. */
  public static final String UNKNOWN = "unknown";

  /** The value of a setting that was not applied. */
  public static final String NONE = "none";

  private static final Pattern JAVA_VERSION = Pattern.compile("(?:^|\\s)(?:1\\.)?(\\d+)[.+\\s_]?");

  private final boolean mustMatch;

  EnvironmentKey(boolean mustMatch) {
    this.mustMatch = mustMatch;
  }

  /** The name used on the command line and in files: {@code etcd_version}. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns whether results must agree on this key, unless they are compared by it. */
  public boolean mustMatch() {
    return mustMatch;
  }

  /** Returns this key's value in the environment, or {@code unknown}. */
  public String of(Environment environment) {
    String known = value(environment);
    return known.isBlank() ? UNKNOWN : known;
  }

  private String value(Environment environment) {
    return switch (this) {
      case ETCD_VERSION -> environment.etcdVersion();
      case CLUSTER -> cluster(environment);
      case CPU_MODEL -> environment.cpuModel();
      case CPUS -> environment.usableCpus();
      case MEMBER_CPUS -> memberCpus(environment);
      case MEMORY -> gib(environment.memoryBytes());
      case OS -> environment.osName();
      case ARCH -> environment.arch();
      case FILE_SYSTEM -> environment.dataFileSystem();
      case PEER_DELAY -> environment.peerDelay() == null ? NONE : environment.peerDelay().asked();
      case JAVA -> javaMajor(environment.jvm());
      case KERNEL -> environment.osVersion();
      case JVM -> environment.jvm();
      case JVM_ARGS -> String.join(" ", environment.jvmArgs());
      case MEMBERS_FROM -> environment.cluster();
      case TOOL_VERSION -> environment.toolVersion();
    };
  }

  /** Looks up a key by label, accepting {@code -} in place of {@code _}. */
  public static Optional<EnvironmentKey> labelled(String label) {
    return Arrays.stream(values())
        .filter(key -> key.label().equals(label.replace('-', '_')))
        .findFirst();
  }

  /** All labels, for messages. */
  public static String labels() {
    return Arrays.stream(values()).map(EnvironmentKey::label).collect(Collectors.joining(", "));
  }

  /** In results that predate CPU shares, managed members shared all CPUs. */
  private static String memberCpus(Environment environment) {
    if (environment.hosts() != null) {
      return "hosts with " + environment.hosts().hardware();
    }
    boolean managed = environment.kindOfCluster().filter(ClusterKind::managed).isPresent();
    return environment
        .sharesOfMembers()
        .map(MemberCpus::fingerprint)
        .orElse(managed ? "shared" : "");
  }

  private static String cluster(Environment environment) {
    String description = environment.cluster();
    return environment.kindOfCluster().map(ClusterKind::label).orElse(description)
        + (description.endsWith(SharedCluster.TOLD) ? ", shared by tests" : "")
        + (environment.whatIf() == null ? "" : ", " + environment.whatIf());
  }

  private static String gib(long bytes) {
    return bytes == 0 ? "" : Math.round(bytes / BYTES_PER_GIB) + " GiB";
  }

  private static String javaMajor(String jvm) {
    Matcher version = JAVA_VERSION.matcher(jvm.replaceAll("\\d+-Bit", ""));
    return version.find() ? version.group(1) : jvm;
  }
}
