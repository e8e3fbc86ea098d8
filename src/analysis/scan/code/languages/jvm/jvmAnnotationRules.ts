/** Rules for the annotations of Java and Kotlin frameworks. */

import type { LibraryRule } from '../../rules.ts';
import { fromTopicPattern } from '../../topicExtractors.ts';

const micronaut = /^io\.micronaut/;
export const kafkaCdi = /^(?:org\.aerogear|net\.wessendorf)\.kafka/;

export const jvmAnnotationRules: readonly LibraryRule[] = [
  { form: 'annotation', name: /^(?:KafkaListener|KafkaListeners|BatchKafkaListener)$/, topicAt: ['topics'] },
  // The topics that match a pattern are known only at run time.
  {
    form: 'annotation',
    name: /^KafkaListener$/,
    topicAt: ['topicPattern'],
    extract: fromTopicPattern,
  },
  { form: 'annotation', name: /^(?:TopicPartition)$/, topicAt: ['topic'], role: 'reads' },
  { form: 'annotation', name: /^(?:EmbeddedKafka|KafkaTest)$/, topicAt: ['topics', 'value', '0'] },
  { form: 'annotation', name: /^Consumer$/, topicAt: ['topics'], library: kafkaCdi },
  { form: 'annotation', name: /^KafkaStream$/, topicAt: ['input'], library: kafkaCdi, role: 'reads' },
  { form: 'annotation', name: /^KafkaStream$/, topicAt: ['output'], library: kafkaCdi, role: 'writes' },
  { form: 'annotation', name: /^Topic$/, topicAt: ['0+', 'value'], library: micronaut },
  {
    form: 'annotation',
    name: /^(?:ConsumesFrom|KafkaTopic|InjectKafkaTopic|SendTo)$/,
    topicAt: ['0', 'value', 'topic', 'name'],
  },
  { form: 'annotation', name: /^(?:InputTopic|OutputTopic)$/, topicAt: ['0', 'value', 'topic'] },
  {
    form: 'annotation',
    name: /^(?:Incoming|Outgoing|Channel)$/,
    topicAt: ['0', 'value'],
    library: /\.reactive\.messaging\b/,
    isChannel: true,
  },
  {
    form: 'annotation',
    name: /^(?:Input|Output)$/,
    topicAt: ['0', 'value'],
    library: /^org\.springframework\.cloud\.stream\.annotation/,
    tentative: 'binding',
    isChannel: true,
  },
];
