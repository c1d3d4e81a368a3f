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
import org.etcdbench.report.text.JsonText;
import org.jspecify.annotations.Nullable;

/**
 * An Indexed Job of workers.
 *
 * @param profile its name, of letters, digits, {@code -} and {@code _}
 * @param id makes the names unique, because a finished Job cannot be applied again
 * @param text of the profile; null for a built-in one
 * @param secret to be mounted; null for none
 * @param claim where results are kept; null to have them go with the pods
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
  /** Leaves room in a host's name for the ID and the index. */
  private static final int LONGEST_NAME = 40;

  /** The documents for {@code kubectl apply}, with the arguments for a profile of this name. */
  String manifest(Function<String, List<String>> arguments) {
    String full = "etcd-bench-" + profile.toLowerCase(Locale.ROOT).replace('_', '-');
    String name =
        full.substring(0, Math.min(full.length(), LONGEST_NAME)).replaceFirst("-+$", "") + "-" + id;
    List<String> args = new ArrayList<>();
    // Kubernetes would take $(NAME) for a variable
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
