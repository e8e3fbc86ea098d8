/** Classifies the packages that a JVM program imports. */
import { containsAny, startsWithNone } from '../../../patterns.ts';

/**
 * The packages of Kafka libraries. `org.springframework.messaging` is not included, because RabbitMQ uses it
 * too.
 */
export const jvmLibraries = containsAny(
  {
    kafka: /kafka/,
    reactiveMessaging: /^io\.smallrye\.reactive\.messaging|^org\.eclipse\.microprofile\.reactive\.messaging/,
    confluent: /^io\.confluent/,
    springCloudStream: /^org\.springframework\.cloud\.stream/,
    cloudEvents: /^io\.cloudevents\.kafka/,
    actors: /^akka\.|^org\.apache\.pekko/,
    spark: /^org\.apache\.spark/,
    ktor: /^io\.ktor\./,
    redpanda: /redpanda/,
  },
  'i',
);

/**
 * Matches every package except those of network libraries and of messaging systems other than Kafka. See
 * `LanguageRules.neutralModules`.
 */
export const jvmNeutralModules = startsWithNone(
  {
    spring: /org\.springframework\.(?:amqp|jms|pulsar|data|integration\.(?!kafka)|mail|web|http|ws|jdbc)/,
    rabbitMq: /com\.rabbitmq/,
    apache: /org\.apache\.(?:pulsar|activemq|camel|qpid|rocketmq|http)/,
    jakarta: /(?:jakarta|javax)\.(?:jms|mail|websocket|ws)/,
    mqtt: /org\.eclipse\.paho|com\.hivemq/,
    nats: /io\.nats/,
    redis: /redis|io\.lettuce|org\.redisson/,
    aws: /com\.amazonaws|software\.amazon|io\.awspring/,
    google: /com\.google\.(?:cloud|api|pubsub|firebase)/,
    otherBrokers: /com\.azure|com\.solace|com\.hazelcast|org\.zeromq|io\.moquette/,
    vertx: /io\.vertx\.(?!kafka)/,
    smallRye: /io\.smallrye\.reactive\.messaging\.(?:amqp|mqtt|rabbitmq|pulsar|jms)/,
    micronaut: /io\.micronaut\.(?:rabbitmq|mqtt|nats|jms|pulsar|http|websocket)/,
    network: /com\.intuit|okhttp3|retrofit2|io\.ktor\.(?:websocket|client)|io\.netty|org\.java_websocket/,
  },
  /(?:\.|$)/,
);
