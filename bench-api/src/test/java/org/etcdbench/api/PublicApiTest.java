package org.etcdbench.api;

import java.io.IOException;
import org.etcdbench.core.api.PublicApiContract;

class PublicApiTest extends PublicApiContract {
  PublicApiTest() throws IOException {
    super("bench-api");
  }
}
