package org.etcdbench.cli.docker;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.etcdbench.cluster.binary.EtcdBinaries;

/**
 * A container image for members. The only requirement is {@code etcd} on its PATH.
 *
 * @param name the image reference; without a tag or digest, {@code latest} is used
 */
public record EtcdImage(String name) {
  private static final String REPOSITORY = "quay.io/coreos/etcd";
  private static final String DEFAULT_VERSION = EtcdBinaries.DEFAULT_VERSION;
  private static final Pattern FULL_VERSION = Pattern.compile("\\d+\\.\\d+\\.\\d+([-.][\\w.-]+)?");

  private static final String PART = "[a-z0-9]+(?:(?:\\.|__?|-+)[a-z0-9]+)*";
  private static final Pattern FORM =
      Pattern.compile(
          "(?<repository>(?:[A-Za-z0-9.-]+(?::\\d+)?/)?(?:PART/)*PART)".replace("PART", PART)
              + "(?::(?<tag>\\w[\\w.-]{0,127}))?(?:@(?<digest>sha256:[0-9a-f]{64}))?");

  public EtcdImage {
    if (!FORM.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "--image must be an image name such as " + of(DEFAULT_VERSION) + ", got: '" + name + "'");
    }
  }

  /**
   * Returns the official etcd image of a version.
   *
   * @param version a full version; empty for the default
   * @throws IllegalArgumentException if the version is partial, since tags cannot be searched
   */
  public static EtcdImage ofVersion(String version) {
    String full = version.isEmpty() ? DEFAULT_VERSION : version;
    if (!FULL_VERSION.matcher(full).matches()) {
      throw new IllegalArgumentException(
          "members in containers need a full etcd version such as "
              + DEFAULT_VERSION
              + ", or --image, got: '"
              + version
              + "'");
    }
    return new EtcdImage(of(full));
  }

  private static String of(String version) {
    return REPOSITORY + ":v" + version;
  }

  /** The name without its tag and digest. */
  String repository() {
    return parsed().group("repository");
  }

  /** Returns the digest if there is one, otherwise the tag. */
  String version() {
    Matcher parsed = parsed();
    String digest = parsed.group("digest");
    String tag = parsed.group("tag");
    return digest != null ? digest : tag != null ? tag : "latest";
  }

  private Matcher parsed() {
    Matcher parsed = FORM.matcher(name);
    if (!parsed.matches()) {
      throw new AssertionError(name);
    }
    return parsed;
  }
}
