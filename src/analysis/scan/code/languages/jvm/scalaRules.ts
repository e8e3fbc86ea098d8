/** Rules for Scala: all Java rules, and those for libraries that are specific to Scala. */

import type { LibraryRule } from '../../rules.ts';
import { jvmRules } from './jvmRules.ts';

const fs2 = /^fs2\.kafka/;
const zio = /^zio\.kafka/;
const spark = /^org\.apache\.spark/;
const embedded = /embeddedkafka/i;

export const scalaRules: readonly LibraryRule[] = [
  ...jvmRules,
  { form: 'call', name: /^subscribeTo$/, topicAt: ['0+'], library: fs2 },
  {
    form: 'call',
    name: /^assign$/,
    on: /consumer|^stream$/i,
    topicAt: ['0'],
    arguments: [2, 2],
    library: fs2,
  },
  {
    form: 'call',
    name: /^(?:topics|manual)$/,
    on: /^Subscription$/,
    topicAt: ['0+'],
    library: zio,
    role: 'reads',
  },
  { form: 'new', name: /^Topics$/, on: /^Subscription$/, topicAt: ['0'], library: zio, role: 'reads' },
  {
    form: 'call',
    name: /^produce(?:Async)?$/,
    on: /producer/i,
    topicAt: ['0', 'topic'],
    arguments: [4, 6],
    library: zio,
  },
  { form: 'call', name: /^createDirectStream$/, on: /^KafkaUtils$/, topicAt: ['2'], library: spark },
  { form: 'call', name: /^createStream$/, on: /^KafkaUtils$/, topicAt: ['3.@keys'], library: spark },
  {
    form: 'call',
    name: /^(?:publish\w*ToKafka|consume\w*Messages?From|consumeNumber\w*From|createCustomTopic|deleteTopics)$/,
    topicAt: ['0', 'topic'],
    library: embedded,
  },
];
