package io.acko.adapters.observability.metrics;

/** The number of requests sent to the API server. Read at every scrape. */
@FunctionalInterface
public interface ApiRequests {

  /** Passes each counter to the consumer. */
  void forEach(CountConsumer row);

  /** Receives one counter. */
  @FunctionalInterface
  interface CountConsumer {

    /**
     * Receives the count for one combination of labels.
     *
     * @param verb the RBAC verb
     * @param resource the resource and subresource, without object names
     * @param code the HTTP status code, or {@code none} if there was no response
     */
    void accept(String verb, String resource, String code, long count);
  }
}
