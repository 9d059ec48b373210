package io.acko.domain.aerospike.config;

/** The named ports of the Aerospike container and the Services, with their default numbers. */
public enum ServerPort {
  SERVICE("service", 3000),
  FABRIC("fabric", 3001),
  HEARTBEAT("heartbeat", 3002);

  private final String text;
  private final int number;

  ServerPort(String text, int number) {
    this.text = text;
    this.number = number;
  }

  public String text() {
    return text;
  }

  public int number() {
    return number;
  }
}
