package org.etcdbench.cli;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.etcdbench.report.write.JsonText;
import org.jspecify.annotations.Nullable;

/**
 * A Kubernetes Indexed Job that runs workers.
 *
 * @param profile the profile name: letters, digits, {@code -} and {@code _}
 * @param id makes resource names unique, because a finished Job cannot be applied again
 * @param text the profile's YAML; null for a built-in profile
 * @param secret the Secret to mount, or null
 * @param claim the PersistentVolumeClaim for results; null to discard results with the pods
 */
record KubernetesJob(
    String profile,
    String id,
    int workers,
    int cpus,
    String image,
    @Nullable String text,
    @Nullable String secret,
    @Nullable String claim) {
  /** Leaves room in a pod's host name for the ID and the index. */
  private static final int MAX_NAME_LENGTH = 40;

  /**
   * Returns the YAML for {@code kubectl apply}.
   *
   * @param arguments maps the profile's name or path to the worker's arguments
   */
  String manifest(Function<String, List<String>> arguments) {
    String full = "etcd-bench-" + profile.toLowerCase(Locale.ROOT).replace('_', '-');
    String name =
        full.substring(0, Math.min(full.length(), MAX_NAME_LENGTH)).replaceFirst("-+$", "")
            + "-"
            + id;
    List<String> args = new ArrayList<>();
    // escape $, because Kubernetes expands $(NAME)
    arguments
        .apply(text == null ? profile : "/profile/" + profile + ".yaml")
        .forEach(arg -> args.add(arg.replace("$", "$$")));
    if (args.stream().noneMatch(arg -> arg.startsWith("--run-name"))) {
      args.add("--run-name=$(JOB_UID)");
    }
    Map<String, String> volumes = volumes(name);
    return configMap(name)
        + String.format(
            Locale.ROOT,
            template(),
            name,
            workers,
            JsonText.quoted(image),
            args.stream().map(JsonText::quoted).collect(Collectors.joining(", ")),
            cpus,
            volumes.keySet().stream()
                .map(
                    volume ->
                        "\n            - { name: " + volume + ", mountPath: /" + volume + " }")
                .collect(Collectors.joining()),
            volumes.entrySet().stream()
                .map(
                    volume ->
                        "\n        - { name: " + volume.getKey() + ", " + volume.getValue() + " }")
                .collect(Collectors.joining()));
  }

  private Map<String, String> volumes(String name) {
    Map<String, String> volumes = new LinkedHashMap<>();
    volumes.put("tmp", "emptyDir: {}");
    volumes.put(
        "work",
        claim == null
            ? "emptyDir: {}"
            : "persistentVolumeClaim: { claimName: " + JsonText.quoted(claim) + " }");
    if (text != null) {
      volumes.put("profile", "configMap: { name: " + name + " }");
    }
    if (secret != null) {
      volumes.put("secret", "secret: { secretName: " + JsonText.quoted(secret) + " }");
    }
    return volumes;
  }

  private String configMap(String name) {
    return text == null
        ? ""
        : "apiVersion: v1\nkind: ConfigMap\nmetadata: { name: "
            + name
            + " }\ndata:\n  "
            + JsonText.quoted(profile + ".yaml")
            + ": "
            + JsonText.quoted(text)
            + "\n---\n";
  }

  private static String template() {
    try (InputStream in = KubernetesJob.class.getResourceAsStream("job.yaml")) {
      return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
