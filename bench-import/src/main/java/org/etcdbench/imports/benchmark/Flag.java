package org.etcdbench.imports.benchmark;

import static org.etcdbench.imports.benchmark.Subcommand.LEASE_KEEPALIVE;
import static org.etcdbench.imports.benchmark.Subcommand.PUT;
import static org.etcdbench.imports.benchmark.Subcommand.RANGE;
import static org.etcdbench.imports.benchmark.Subcommand.STM;
import static org.etcdbench.imports.benchmark.Subcommand.TXN_MIXED;
import static org.etcdbench.imports.benchmark.Subcommand.TXN_PUT;
import static org.etcdbench.imports.benchmark.Subcommand.WATCH;
import static org.etcdbench.imports.benchmark.Subcommand.WATCH_GET;
import static org.etcdbench.imports.benchmark.Subcommand.WATCH_LATENCY;

import com.google.common.collect.ImmutableSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The flags of etcd's {@code benchmark} in 3.0 to 3.7, with their defaults. Those that only {@code
 * mvcc} has are omitted. A flag without subcommands is global.
 */
public enum Flag {
  ENDPOINTS("127.0.0.1:2379"),
  CACERT(""),
  CERT(""),
  KEY(""),
  INSECURE_SKIP_TLS_VERIFY(Flag.OFF),
  USER(""),
  CONNS("1"),
  CLIENTS("1"),
  TARGET_LEADER(Flag.OFF),
  TOTAL("10000", PUT, RANGE, TXN_PUT, TXN_MIXED, LEASE_KEEPALIVE, WATCH_LATENCY, STM),
  RATE("0", PUT, RANGE, TXN_PUT, TXN_MIXED, STM),
  KEY_SIZE("8", PUT, TXN_PUT, TXN_MIXED, WATCH, WATCH_LATENCY),
  VAL_SIZE("8", PUT, TXN_PUT, TXN_MIXED, WATCH_LATENCY, STM),
  KEY_SPACE_SIZE("1", PUT, TXN_PUT, TXN_MIXED, WATCH),
  SEQUENTIAL_KEYS(Flag.OFF, PUT, WATCH),
  PREFIX("", PUT, RANGE),
  CONSISTENCY("l", RANGE, TXN_MIXED),
  LIMIT("0", RANGE, TXN_MIXED),
  COUNT_ONLY(Flag.OFF, RANGE),
  KEYS_ONLY(Flag.OFF, RANGE),
  PAGINATE(Flag.OFF, RANGE),
  STREAM(Flag.OFF, RANGE),
  TXN_OPS("1", TXN_PUT),
  END_KEY("", TXN_MIXED),
  RW_RATIO("1", TXN_MIXED),
  PUT_TOTAL("1000", WATCH, WATCH_LATENCY),
  PUT_RATE("100", WATCH, WATCH_LATENCY),
  STREAMS("10", WATCH, WATCH_LATENCY, WATCH_GET),
  WATCH_PER_STREAM("100", WATCH),
  WATCHED_KEY_TOTAL("1", WATCH),
  WATCHERS_PER_STREAM("10", WATCH_LATENCY),
  PREVKV(Flag.OFF, WATCH_LATENCY),
  WATCHERS("10000", WATCH_GET),
  EVENTS("8", WATCH_GET),
  ISOLATION("r", STM),
  KEYS("1", STM),
  KEYS_PER_TXN("1", STM),
  TXN_WR_PERCENT("50", STM),
  STM_LOCKER("stm", STM),
  COMPACT_INTERVAL("0", PUT),
  COMPACT_INDEX_DELTA("1000", PUT),
  CHECK_HASHKV(Flag.OFF, PUT),
  PRECISE(Flag.OFF),
  SAMPLE(Flag.OFF),
  REPORT_PERFDASH(Flag.OFF),
  DIAL_TIMEOUT("0"),
  AUTO_SYNC_INTERVAL("0"),
  CPUPROFILE(""),
  MEMPROFILE("");

  /** The page size of {@code range --paginate}. */
  public static final int PAGE_KEYS = 10_000;

  /** The TTL of the leases that {@code lease-keepalive} renews. */
  public static final int LEASE_SECONDS = 100;

  /** The switches that etcd-bench's own {@code benchmark} command adds. */
  public static final Set<String> ADDED_SWITCHES =
      Set.of(
          "keep",
          "yes",
          "cluster-members",
          "remove-leftovers",
          "print-profile",
          "dry-run",
          "json",
          "allow-unreachable",
          "allow-mixed-versions",
          "allow-growth",
          "allow-compact",
          "allow-defrag",
          "allow-disarm",
          "allow-large-range",
          "allow-other-etcd",
          "q",
          "quiet",
          "v",
          "verbose");

  /** The options with a value that etcd-bench's own {@code benchmark} command adds. */
  public static final Set<String> ADDED_OPTIONS =
      Set.of(
          "members",
          "runs",
          "out",
          "o",
          "output",
          "stop-if",
          "hash-up-to",
          "quota",
          "metrics-urls",
          "server-name",
          "password-file",
          "etcd",
          "etcd-version",
          "work-dir");

  private static final String OFF = "false";

  private final String usualDefault;
  private final ImmutableSet<Subcommand> subcommands;

  Flag(String usualDefault, Subcommand... subcommands) {
    this.usualDefault = usualDefault;
    this.subcommands = ImmutableSet.copyOf(subcommands);
  }

  /** The name without dashes. */
  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** The name with dashes. */
  public String option() {
    return "--" + label();
  }

  public static Optional<Flag> labelled(String label) {
    return Stream.of(values()).filter(flag -> flag.label().equals(label)).findFirst();
  }

  /** The subcommands that have this flag; empty if all do. */
  public Set<Subcommand> subcommands() {
    return subcommands;
  }

  public boolean appliesTo(Subcommand subcommand) {
    return subcommands.isEmpty() || subcommands.contains(subcommand);
  }

  /** The value that applies if the flag is not given. */
  public String defaultOf(Subcommand subcommand) {
    return switch (this) {
      case KEY_SIZE -> subcommand == WATCH || subcommand == WATCH_LATENCY ? "32" : usualDefault;
      case VAL_SIZE -> subcommand == WATCH_LATENCY ? "32" : usualDefault;
      case PUT_RATE -> subcommand == WATCH ? "0" : usualDefault;
      case LIMIT -> subcommand == TXN_MIXED ? "1000" : usualDefault;
      case STREAMS -> subcommand == WATCH_GET ? "1" : usualDefault;
      case PREFIX -> subcommand == RANGE ? OFF : usualDefault;
      default -> usualDefault;
    };
  }

  /** Whether the flag takes a value only after {@code =}. */
  public boolean isSwitch(Subcommand subcommand) {
    return defaultOf(subcommand).equals(OFF);
  }
}
