package org.etcdbench.core.result;

import static org.etcdbench.core.internal.Units.BYTES_PER_GIB;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What the environments of two results can differ in: the names that {@code compare --by} and
 * fingerprints share.
 */
public enum EnvironmentKey {
  /** Version of the members. */
  ETCD_VERSION(true),
  /** Kind of cluster, what secures it and what is simulated in it; not which machine or address. */
  CLUSTER(true),
  /** Processor. */
  CPU_MODEL(true),
  /** Processors that the generator could keep busy. */
  CPUS(true),
  /** CPUs that each managed member could keep busy, or that members shared them. */
  MEMBER_CPUS(true),
  /** Physical memory, in whole GiB: kernels keep differing bits of it for themselves. */
  MEMORY(true),
  /** Operating system. */
  OS(true),
  /** Machine architecture. */
  ARCH(true),
  /** Type of the file system that members of ours wrote to. */
  FILE_SYSTEM(true),
  /** How far members of ours were kept from each other. */
  PEER_DELAY(true),
  /** Major version of the Java runtime. */
  JAVA(true),
  /** Version of the kernel. */
  KERNEL(false),
  /** The Java runtime in full. */
  JVM(false),
  /** Its arguments. */
  JVM_ARGS(false),
  /** Where the members came from, in full. */
  MEMBERS_FROM(false),
  /** Version of this harness. */
  TOOL_VERSION(false);

  /** Stands for what nobody said. */
  public static final String UNKNOWN = "unknown";

  /** Stands for what was not done to members. */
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

  /** Whether two results that differ in it cannot be compared by anything else. */
  public boolean mustMatch() {
    return mustMatch;
  }

  /** Its value; {@code unknown} where there is none. */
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

  /** The key with this label, or with {@code -} for {@code _} as in profiles; empty if none. */
  public static Optional<EnvironmentKey> labelled(String label) {
    return Arrays.stream(values())
        .filter(key -> key.label().equals(label.replace('-', '_')))
        .findFirst();
  }

  /** All labels, for messages. */
  public static String labels() {
    return Arrays.stream(values()).map(EnvironmentKey::label).collect(Collectors.joining(", "));
  }

  /** Before shares were written down, managed members shared all CPUs. */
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
