/** Rules for Erlang and Elixir libraries: brod, Broadway, Kaffe and KafkaEx. */
import type { LibraryRule } from '../code/rules.ts';

export const erlangRules: readonly LibraryRule[] = [
  // The overloads with fewer arguments take a producer process and a key instead of a client and a topic.
  {
    form: 'call',
    name: /^produce(?:_sync(?:_offset)?|_no_ack|_cb)?$/,
    on: /^:?brod$/,
    topicAt: ['1'],
    arguments: [5, 6],
  },
  {
    form: 'call',
    name: /^(?:(?:start|get)_(?:producer|consumer)|get_partitions_count|fetch|resolve_offset|start_link_topic_subscriber)$/,
    on: /^:?brod$/,
    topicAt: ['1'],
  },
  { form: 'call', name: /^(?:subscribe|start_link_group_subscriber)$/, on: /^:?brod$/, topicAt: ['2'] },
  {
    form: 'call',
    name: /^(?:produce|fetch|stream|(?:latest|earliest)_offset)$/,
    on: /^KafkaEx$/,
    topicAt: ['0'],
  },
  { form: 'call', name: /^produce$/, chain: /^Kaffe\.Producer$/, topicAt: ['0'] },
  // In the overload with two arguments, the first argument may be a key and not a topic.
  { form: 'call', name: /^produce_sync$/, chain: /^Kaffe\.Producer$/, topicAt: ['0'], arguments: [3, 4] },
  {
    form: 'struct',
    name: /^Map$/,
    topicAt: ['topics'],
    siblingKey: /^(?:group_id|consumer_group|endpoints)$/,
  },
];
