package io.acko.adapters.kubernetes.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.crd.mapping.JsonConverter;
import io.acko.adapters.kubernetes.informer.ConversionCache;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.spec.ObjectKind;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import org.junit.jupiter.api.Test;

class JsonConversionTest {
  private static final KubernetesSerialization SERIALIZATION = new KubernetesSerialization();

  @Test
  void readsEveryJsonType() {
    String json = "{\"a\":[1,2.5,true,null,\"x\",{\"b\":[]}],\"big\":12345678901234567890}";

    assertThat(JsonPrinter.print(JsonConverter.parseObject(json))).isEqualTo(json);
  }

  @Test
  void nonObjectIsEmpty() {
    assertThat(JsonConverter.parseObject("<html>")).isEqualTo(JsonObject.EMPTY);
    assertThat(JsonConverter.parseObject("")).isEqualTo(JsonObject.EMPTY);
    assertThat(JsonConverter.parseObject("[1]")).isEqualTo(JsonObject.EMPTY);
    assertThat(JsonConverter.parseObject(null)).isEqualTo(JsonObject.EMPTY);
  }

  @Test
  void typedObjectMatchesWireFormat() {
    String json =
        """
        {"apiVersion":"v1","kind":"Service","metadata":{"name":"a","namespace":"n",\
        "resourceVersion":"5","uid":"u"},"spec":{"clusterIP":"None","ports":[{"name":"service",\
        "port":3000,"targetPort":"service"}],"publishNotReadyAddresses":false}}""";

    assertThat(JsonConverter.fromModel(SERIALIZATION.unmarshal(json, Service.class)))
        .isEqualTo(JsonConverter.parseObject(json));
  }

  @Test
  void roundTripKeepsQuantitiesUnknownFieldsAndNumbers() {
    String json =
        """
        {"apiVersion":"apps/v1","kind":"StatefulSet","metadata":{"name":"a","uid":"u",\
        "resourceVersion":"5"},"spec":{"notKnownYet":{"a":1},"replicas":0,"template":{"spec":\
        {"containers":[{"name":"c","resources":{"limits":{"cpu":"500m","memory":"1Gi"}}}]}}}}""";

    assertThat(JsonConverter.fromModel(SERIALIZATION.unmarshal(json, StatefulSet.class)))
        .isEqualTo(JsonConverter.parseObject(json));
  }

  @Test
  void convertsEachVersionOnce() {
    ConversionCache cache = new ConversionCache();
    Service service =
        SERIALIZATION.unmarshal(
            "{\"metadata\":{\"name\":\"a\",\"uid\":\"u\",\"resourceVersion\":\"5\"}}",
            Service.class);
    ObservedObject first = cache.read(ObjectKind.SERVICE, service);

    assertThat(cache.read(ObjectKind.SERVICE, service)).isSameAs(first);
    service.getMetadata().setResourceVersion("6");
    assertThat(cache.read(ObjectKind.SERVICE, service).version().text()).isEqualTo("6");
    cache.forget("u");
    assertThat(cache.read(ObjectKind.SERVICE, service)).isNotSameAs(first);
  }
}
