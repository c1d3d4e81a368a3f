package org.etcdbench.jmh.kubernetes;

/**
 * A Kubernetes resource, padded with an annotation to the size that the profile assumes.
 *
 * @param path the collection's API path
 * @param body the JSON fields that follow the metadata
 */
record Resource(ApiClient api, String path, String body, int paddingBytes) {
  /** Computes the padding from a dry-run creation of an unpadded object. */
  static Resource sized(ApiClient api, String path, String body, int storedBytes) {
    Resource bare = new Resource(api, path, body, 1);
    int bytes = api.create(path + "?dryRun=All", bare.json("probe"));
    return new Resource(api, path, body, Math.max(1, storedBytes - bytes));
  }

  private String json(String name) {
    return "{\"metadata\":{\"name\":\""
        + name
        + "\",\"annotations\":{\"p\":\""
        + "x".repeat(paddingBytes)
        + "\"}},"
        + body
        + "}";
  }

  void create(String name) {
    api.create(path, json(name));
  }

  /** Changes an object or its subresource. */
  void patch(String name, String json) {
    api.patch(path + "/" + name, json);
  }

  void delete(String name, int graceSeconds) {
    api.delete(path + "/" + name + "?gracePeriodSeconds=" + graceSeconds);
  }
}
