/** Rules for C and C++ libraries: librdkafka, cppkafka and modern-cpp-kafka. */
import type { LibraryRule } from '../code/rules.ts';

const consumer = /^(?!.*(?:mqtt|amqp|pulsar|redis|nats|zmq|rocket)).*(?:consumer|kafka)/i;

export const cRules: readonly LibraryRule[] = [
  {
    form: 'call',
    name: /^(?:RD_KAFKA_V_TOPIC|rd_kafka_(?:New|Delete)Topic_new|rd_kafka_NewPartitions_new)$/,
    topicAt: ['0'],
  },
  {
    form: 'call',
    name: /^rd_kafka_(?:topic_new|topic_partition_list_add(?:_range)?|(?:query|get)_watermark_offsets)$/,
    topicAt: ['1'],
  },
  { form: 'call', name: /^subscribe$/, on: consumer, topicAt: ['0'] },
  { form: 'call', name: /^produce$/, on: /producer|kafka/i, topicAt: ['0'], arguments: [7, 10] },
  { form: 'call', name: /^create$/, on: /^Topic$/, topicAt: ['1'], arguments: [4, 4] },
  { form: 'call', name: /^create$/, on: /^TopicPartition$/, topicAt: ['0'] },
  { form: 'call', name: /^(?:MessageBuilder|TopicPartition|ProducerRecord)$/, topicAt: ['0'] },
];
