package io.acko.adapters.simulation.aerospike.data;

/**
 * The {@code migrate_*} statistics of a namespace on one Aerospike node. Each rebalance resets
 * them, except for the two record counts.
 */
public final class MigrationCounters {
  int sendInitial;
  int sendRemaining;
  int sendLead;
  int sendActive;
  int receiveInitial;
  int receiveRemaining;
  int receiveActive;
  int signals;
  int fresh;
  long recordsSent;
  long recordsReceived;

  final WriteQueue queue = new WriteQueue();

  public WriteQueue queue() {
    return queue;
  }

  void restart() {
    queue.endAll();
    sendInitial = 0;
    sendRemaining = 0;
    sendLead = 0;
    sendActive = 0;
    receiveInitial = 0;
    receiveRemaining = 0;
    receiveActive = 0;
    signals = 0;
    fresh = 0;
  }

  void mustSend() {
    sendInitial++;
    sendRemaining++;
  }

  void mustReceive() {
    receiveInitial++;
    receiveRemaining++;
  }

  void sent(int records) {
    sendActive--;
    sendRemaining--;
    sendLead--;
    recordsSent += records;
  }

  void received(int records) {
    receiveActive--;
    receiveRemaining--;
    recordsReceived += records;
  }

  public int sendInitial() {
    return sendInitial;
  }

  public int sendRemaining() {
    return sendRemaining;
  }

  /** Returns how many outgoing migrations are queued or running. */
  public int sendLead() {
    return sendLead;
  }

  public int sendActive() {
    return sendActive;
  }

  public int receiveInitial() {
    return receiveInitial;
  }

  public int receiveRemaining() {
    return receiveRemaining;
  }

  public int receiveActive() {
    return receiveActive;
  }

  /** Returns how many notifications about finished partitions this node has yet to send. */
  public int signals() {
    return signals;
  }

  /** Returns how many partitions were created empty because no node had them. */
  public int fresh() {
    return fresh;
  }

  public long recordsSent() {
    return recordsSent;
  }

  public long recordsReceived() {
    return recordsReceived;
  }

  /** Returns {@code migrate_partitions_remaining}. */
  public int remaining() {
    return sendRemaining + receiveRemaining;
  }
}
