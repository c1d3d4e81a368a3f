package org.etcdbench.core.util;

import com.google.common.base.Splitter;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Decides which slash-separated segments of a key may be shown in a file that users share. Any
 * other segment can name a person, a customer or a session.
 */
public final class KeyNames {
  /** Stands for any segment, or for the rest of a key. */
  static final String ALL = "*";

  /** The prefix of etcd-bench's own keys, followed by the run name and the key set name. */
  static final String RUNS = "/etcd-bench/";

  /** A regular expression for the first segment of the keys of Kubernetes and OpenShift. */
  public static final String KUBERNETES_ROOT = "(?:registry|kubernetes\\.io|openshift\\.io)";

  private static final int MAX_CHARS = 40;
  private static final int MAX_RESOURCE_CHARS = 100;
  private static final int HASH_BYTES = 3;
  private static final int SALT_BYTES = 16;

  /** No later segment is ever shown, so the last of these stands for the rest of a key. */
  private static final Splitter SEGMENTS = Splitter.on('/').limit(5);

  /** Matches alphabetic words, allowing digits only in terms such as v1beta1 or k8s. */
  private static final Pattern WORDS =
      Pattern.compile(
          "%1$s(?:[._-]%1$s)*"
              .formatted("(?:[A-Za-z]+|v\\d{1,2}(?:(?:alpha|beta)\\d{1,2})?|k8s|k3s|ipv[46])"));

  /** Matches hexadecimal IDs that happen to contain no digits. */
  private static final Pattern HEXADECIMAL = Pattern.compile("[a-f]{8,}|[A-F]{8,}");

  /** An API group or a resource, such as {@code metal3.io} or {@code ec2nodeclasses}. */
  private static final Pattern RESOURCE =
      Pattern.compile("%1$s(?:[.-]%1$s)*+".formatted("[a-z]*+\\d{0,2}+[a-z]*+\\d?+"));

  /**
   * The segments before a resource: a root, then the API group of a custom resource, or services.
   */
  private static final Pattern BEFORE_RESOURCE =
      Pattern.compile("/?" + KUBERNETES_ROOT + "/(?:(?:[^/.]*+\\.[^/]*+|services)/)?");

  private static final Pattern TOP_LEVELS = Pattern.compile("/?(?:[^/]++/)?");
  private static final Pattern OF_RUN = Pattern.compile(RUNS + "(?:[^/]++/)?");

  /**
   * The roots and the largest resources of Kubernetes, which {@code --etcd-prefix} can put below
   * any name, and the keys that API servers and etcdctl use themselves.
   */
  private static final Set<String> WELL_KNOWN =
      Set.of(
          "registry",
          "kubernetes.io",
          "openshift.io",
          "configmaps",
          "daemonsets",
          "deployments",
          "endpointslices",
          "events",
          "jobs",
          "leases",
          "masterleases",
          "minions",
          "namespaces",
          "pods",
          "replicasets",
          "secrets",
          "serviceaccounts",
          "services",
          "statefulsets",
          "compact_rev_key",
          "health");

  /** Never stored, so that a name cannot be confirmed by hashing a guess. */
  private static final class Salt {
    private static final byte[] OF_PROCESS = new byte[SALT_BYTES];

    static {
      new SecureRandom().nextBytes(OF_PROCESS);
    }

    private Salt() {}
  }

  private KeyNames() {}

  /** A key or prefix with hashes for its private segments, such as {@code /users/#3fa2c1/}. */
  public static String hashed(String key) {
    List<String> segments = SEGMENTS.splitToList(key);
    StringBuilder shown = new StringBuilder();
    for (int i = 0; i < segments.size(); i++) {
      boolean last = i == segments.size() - 1;
      String segment = segments.get(i);
      shown.append(
          segment.isEmpty() || isPublic(shown.toString(), segment, last) ? segment : hash(segment));
      shown.append(last ? "" : "/");
    }
    return shown.toString();
  }

  /** A key up to its first private segment, such as {@code /registry/pods/*}. */
  public static String shortened(String key) {
    List<String> segments = SEGMENTS.splitToList(key);
    StringBuilder shown = new StringBuilder();
    for (int i = 0; i < segments.size(); i++) {
      boolean last = i == segments.size() - 1;
      String segment = segments.get(i);
      if (!segment.isEmpty() && !isPublic(shown.toString(), segment, last)) {
        return shown + ALL;
      }
      shown.append(segment).append(last ? "" : "/");
    }
    return key;
  }

  /**
   * Whether a segment may be shown.
   *
   * @param parent the segments before it, with the slash after them
   */
  static boolean isPublic(String parent, String segment, boolean last) {
    if (isResource(parent, segment, last)) {
      return true;
    }
    if (OF_RUN.matcher(parent).matches()) {
      return !last && (parent.equals(RUNS) || isKind(parent, segment));
    }
    if (WELL_KNOWN.contains(segment)) {
      return TOP_LEVELS.matcher(parent).matches();
    }
    // an application's own root, unless it looks like first.last
    return (parent.isEmpty() || parent.equals("/"))
        && !last
        && isKind(parent, segment)
        && segment.indexOf('.') < 0;
  }

  /** Lists and counts name a resource without a slash after it, but only directly below a root. */
  private static boolean isResource(String parent, String segment, boolean last) {
    return segment.length() <= MAX_RESOURCE_CHARS
        && BEFORE_RESOURCE.matcher(parent).matches()
        && (!last || TOP_LEVELS.matcher(parent).matches())
        && RESOURCE.matcher(segment).matches()
        && !HEXADECIMAL.matcher(segment).matches();
  }

  /** Whether a segment other than the last may name a kind of object, such as {@code orders}. */
  static boolean isKind(String parent, String segment) {
    return isResource(parent, segment, false)
        || (segment.length() <= MAX_CHARS
            && WORDS.matcher(segment).matches()
            && !HEXADECIMAL.matcher(segment).matches());
  }

  /** A short hash that stands for a private text. It is the same throughout one process. */
  static String hash(String text) {
    Hasher hasher = Hashing.sha256().newHasher().putBytes(Salt.OF_PROCESS);
    byte[] digest = hasher.putString(text, StandardCharsets.UTF_8).hash().asBytes();
    return "#" + HexFormat.of().formatHex(digest, 0, HASH_BYTES);
  }
}
