package io.acko.bootstrap.blackbox;

import static io.acko.bootstrap.blackbox.Waits.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.aerospike.client.AerospikeClient;
import com.aerospike.client.AerospikeException;
import com.aerospike.client.BatchRecord;
import com.aerospike.client.BatchWrite;
import com.aerospike.client.Bin;
import com.aerospike.client.Info;
import com.aerospike.client.Key;
import com.aerospike.client.Language;
import com.aerospike.client.Operation;
import com.aerospike.client.Value;
import com.aerospike.client.operation.HLLOperation;
import com.aerospike.client.operation.HLLPolicy;
import com.aerospike.client.policy.BatchWritePolicy;
import com.aerospike.client.policy.ScanPolicy;
import com.aerospike.client.query.Filter;
import com.aerospike.client.query.IndexType;
import com.aerospike.client.query.RecordSet;
import com.aerospike.client.query.Statement;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/** Records with every type of bin and key, a secondary index and a UDF, as a cluster held them. */
final class DataSet {
  static final int RECORDS = 200_000;

  private static final String NAMESPACE = "test";
  private static final String INDEXED_SET = "numbers";
  private static final String UDF = "function twice(r) return 2 * r['integer'] end";
  private static final int BATCH = 2_000;
  private static final int NEVER_EXPIRES = -1;

  /** A restore sends the remaining TTL, so the expiration moves by the time that a write takes. */
  private static final int EXPIRATION_TOLERANCE_SECONDS = 10;

  /**
   * @param content a hash of the set, the stored key and the bins
   * @param expiration in seconds; 0 if the record never expires
   */
  private record Stored(UUID content, int expiration) {
    boolean matches(Stored other) {
      return other != null
          && content.equals(other.content)
          && Math.abs(expiration - other.expiration) <= EXPIRATION_TOLERANCE_SECONDS;
    }
  }

  private final Map<String, Stored> byDigest;
  private final String indexes;
  private final String udfs;

  private DataSet(AerospikeClient client) {
    byDigest = scan(client);
    indexes = info(client, "sindex-list:");
    udfs = info(client, "udf-list");
  }

  /** Writes the data to an empty cluster and reads it back. */
  static DataSet load(AerospikeClient client) {
    client
        .createIndex(null, NAMESPACE, INDEXED_SET, "by_integer", "integer", IndexType.NUMERIC)
        .waitTillComplete();
    client.registerUdfString(null, UDF, "math2.lua", Language.LUA).waitTillComplete();
    IntStream.range(0, RECORDS)
        .boxed()
        .gather(Gatherers.windowFixed(BATCH))
        .forEach(
            ids ->
                await("a batch of writes")
                    .ignoreExceptionsInstanceOf(AerospikeException.class)
                    .until(() -> client.operate(null, ids.stream().map(DataSet::write).toList())));
    DataSet data = new DataSet(client);
    assertThat(data.byDigest.size()).isEqualTo(RECORDS);
    assertThat(data.byDigest.values().stream().filter(one -> one.expiration() > 0).count())
        .isEqualTo(RECORDS / 2);
    return data;
  }

  /** Asserts that a cluster holds exactly this data, and that the index and the UDF work. */
  void assertIsIn(AerospikeClient client) {
    Map<String, Stored> found = scan(client);
    assertThat(found.size()).as("records").isEqualTo(byDigest.size());
    assertThat(
            byDigest.keySet().stream()
                .filter(digest -> !byDigest.get(digest).matches(found.get(digest)))
                .limit(10)
                .map(digest -> byDigest.get(digest) + " is now " + found.get(digest)))
        .as("changed records")
        .isEmpty();
    await("the index")
        .untilAsserted(() -> assertThat(info(client, "sindex-list:")).isEqualTo(indexes));
    assertThat(info(client, "udf-list")).isEqualTo(udfs);
    assertThat(countIndexed(client, 0, 299)).isEqualTo(100);
    assertThat(client.execute(null, key(21), "math2", "twice")).isEqualTo(42L);
  }

  /** Changes one record and deletes another. */
  static void damage(AerospikeClient client) {
    client.put(null, key(0), new Bin("integer", -1), new Bin("added", 1));
    client.delete(null, key(1));
  }

  private static Key key(int id) {
    return switch (id % 3) {
      case 0 -> new Key(NAMESPACE, INDEXED_SET, id);
      case 1 -> new Key(NAMESPACE, "strings", "key " + id);
      default -> new Key(NAMESPACE, null, ("\0\n" + id).getBytes(UTF_8));
    };
  }

  private static BatchRecord write(int id) {
    Random random = new Random(id);
    byte[] blob = new byte[id % 64];
    random.nextBytes(blob);
    BatchWritePolicy policy = new BatchWritePolicy();
    policy.sendKey = id % 5 != 0;
    policy.expiration = id % 2 == 0 ? NEVER_EXPIRES : 86_400 + id;
    String point = "{\"type\":\"Point\",\"coordinates\":[%d.5,%d.25]}".formatted(id % 179, id % 89);
    Map<String, Object> nested = Map.of("list", List.of(id, List.of(true, 0.5)), "blob", blob);
    return new BatchWrite(
        policy,
        key(id),
        Operation.array(
            Operation.put(new Bin("integer", id)),
            Operation.put(new Bin("long", random.nextLong())),
            Operation.put(new Bin("double", random.nextGaussian())),
            Operation.put(new Bin("boolean", random.nextBoolean())),
            Operation.put(new Bin("a string", "größe \\ 数\n" + id)),
            Operation.put(new Bin("blob", blob)),
            Operation.put(new Bin("list", Arrays.asList(id, "text", null, blob, nested))),
            Operation.put(new Bin("map", Map.of(id, nested, "empty", List.of()))),
            Operation.put(new Bin("ordered", new TreeMap<>(nested))),
            Operation.put(Bin.asGeoJSON("geojson", point)),
            HLLOperation.add(HLLPolicy.Default, "hll", List.of(Value.get(id)), 4)));
  }

  private static Map<String, Stored> scan(AerospikeClient client) {
    Map<String, Stored> records = new HashMap<>();
    ScanPolicy policy = new ScanPolicy();
    policy.concurrentNodes = false;
    client.scanAll(
        policy,
        NAMESPACE,
        null,
        (key, record) -> {
          Object userKey = key.userKey == null ? null : key.userKey.getObject();
          String content = text(Arrays.asList(key.setName, userKey, record.bins));
          records.put(
              text(key.digest),
              new Stored(UUID.nameUUIDFromBytes(content.getBytes(UTF_8)), record.expiration));
        });
    return records;
  }

  /** Includes the types, so that an ordered map or a GeoJSON value must stay one. */
  private static String text(Object value) {
    return switch (value) {
      case null -> "nil";
      case byte[] bytes -> HexFormat.of().formatHex(bytes);
      case List<?> list ->
          list.stream().map(DataSet::text).collect(Collectors.joining(",", "[", "]"));
      case Map<?, ?> map ->
          map.entrySet().stream()
              .map(entry -> text(entry.getKey()) + "=" + text(entry.getValue()))
              .sorted()
              .collect(Collectors.joining(",", map.getClass().getName() + "{", "}"));
      default -> value.getClass().getName() + ":" + value;
    };
  }

  private static int countIndexed(AerospikeClient client, int from, int to) {
    Statement statement = new Statement();
    statement.setNamespace(NAMESPACE);
    statement.setSetName(INDEXED_SET);
    statement.setFilter(Filter.range("integer", from, to));
    int count = 0;
    try (RecordSet results = client.query(null, statement)) {
      while (results.next()) {
        count++;
      }
    }
    return count;
  }

  /** Returns the distinct responses of the nodes. */
  private static String info(AerospikeClient client, String command) {
    return Arrays.stream(client.getNodes())
        .map(node -> Info.request(client.getInfoPolicyDefault(), node, command))
        .distinct()
        .collect(Collectors.joining("\n"));
  }
}
