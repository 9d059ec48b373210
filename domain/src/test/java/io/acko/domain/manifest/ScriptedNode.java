package io.acko.domain.manifest;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Stands in for a server on the address 127.0.0.NUMBER. It gives all its values in response to each
 * command that has fields.
 */
public final class ScriptedNode {
  /** The values of a member of a stable cluster of three nodes. */
  public static final String STABLE =
      "cluster_size=3;cluster_key=A0;cluster_generation=7;uptime=100;system_free_mem_pct=80;"
          + "migrate-threads=1;min-cluster-size=2;ns_cluster_size=3;effective_replication_factor=2;"
          + "replication-factor=2;migrate_fresh_partitions=0;migrate_tx_partitions_remaining=0;"
          + "migrate_rx_partitions_remaining=0;migrate_records_transmitted=5;data_used_pct=10;"
          + "storage-engine.stop-writes-used-pct=70;storage-engine.evict-used-pct=0;"
          + "stop-writes-sys-memory-pct=90;stop_writes=false;hwm_breached=false;namespaces=test;"
          + "write-commit-level-override=all;storage-engine.file[0]=/test.dat";

  private final ServerSocket socket;
  public final Map<String, String> values = new ConcurrentHashMap<>();
  public final BlockingQueue<String> changes = new LinkedBlockingQueue<>();
  private final Semaphore rounds = new Semaphore(0);
  private final Set<Socket> clients = ConcurrentHashMap.newKeySet();
  private final CompletableFuture<?> accepting;
  private volatile CompletableFuture<Boolean> running = CompletableFuture.completedFuture(true);

  public ScriptedNode(int number, int port) throws IOException {
    socket = new ServerSocket(port, 5, InetAddress.getByName("127.0.0." + number));
    set(STABLE + ";node=A" + number);
    accepting = CompletableFuture.runAsync(this::serve, Thread::startVirtualThread);
  }

  public int port() {
    return socket.getLocalPort();
  }

  /** Closes the port and all connections, as the end of a server's process does. */
  public void close() throws IOException {
    socket.close();
    // The port is free only once the thread has left its call of accept.
    accepting.join();
    for (Socket client : clients) {
      client.close();
    }
    resume();
  }

  /** Lets all responses wait until {@link #resume}. */
  public void pause() {
    running = new CompletableFuture<>();
  }

  public void resume() {
    running.complete(true);
  }

  public void set(String fields) {
    Stream.of(fields.split(";", -1))
        .map(field -> field.split("=", 2))
        .forEach(pair -> values.put(pair[0], pair[1]));
  }

  /** Waits until the task {@code watch} has begun this many further rounds. */
  public void awaitRounds(int count) throws InterruptedException {
    rounds.drainPermits();
    rounds.acquire(count);
  }

  private void serve() {
    try {
      while (!socket.isClosed()) {
        Socket client = socket.accept();
        clients.add(client);
        Thread.ofVirtual().start(() -> serve(client));
      }
    } catch (IOException closed) {
      // The test has ended.
    }
  }

  private void serve(Socket client) {
    try (client) {
      DataInputStream in = new DataInputStream(client.getInputStream());
      while (!values.containsKey("silent")) {
        String request = new String(in.readNBytes((int) in.readLong()), ISO_8859_1).strip();
        running.join();
        client.getOutputStream().write(message(request, respond(request)));
      }
    } catch (IOException closed) {
      // The script has disconnected.
    } finally {
      clients.remove(client);
    }
  }

  /** Returns a response as a server sends it, with its length in the header. */
  public static byte[] message(String request, String response) {
    byte[] body = (request + "\t" + response + "\n").getBytes(ISO_8859_1);
    return ByteBuffer.allocate(8 + body.length)
        .putLong(0x0201L << 48 | body.length)
        .put(body)
        .array();
  }

  public String respond(String request) {
    if (request.startsWith("set-config")) {
      changes.add(request);
    }
    if (request.equals("cluster-stable:ignore-migrations=true")) {
      rounds.release();
    }
    if (request.startsWith("cluster-stable") && !values.containsKey(request)) {
      return values.getOrDefault("cluster-stable", values.getOrDefault("cluster_key", ""));
    }
    return values.getOrDefault(request, fields());
  }

  /** Leaves out the responses to other commands that would be no valid field. */
  private String fields() {
    return values.entrySet().stream()
        .map(Object::toString)
        .filter(field -> !field.contains(";"))
        .collect(Collectors.joining(";"));
  }
}
