/** Infers from the name of a call whether it writes to a topic, reads from it or manages it. */
import { startsWithAny } from '../patterns.ts';
import type { TopicRole } from '../recogniserResult.ts';
import { type Call, type Mapping, type Program, simpleName, simpleTypeName } from './program.ts';

const writeCall = startsWithAny({
  verbs: /a?send|produce|publish|asyncpublish|emit|deliver|buffer|write|push/,
  streams: /to$|tokafka|through$|repartition/,
  producers: /producer|futurerecord|baserecord|kafkaproducer/,
  sinks: /kafkasink|kafkaoutput|flinkkafkaproducer|addsink/,
  factories: /createwritestream|newemitter|newsender|output/,
  configuration: /addproducer|setdefaulttopic|defaultproducetopic/,
  messages: /messagetosend|topicmessages/,
  others: /withsendertopic|outgoing/,
});
const readCall = startsWithAny({
  subscribe: /subscribe(?!toresponseof)/,
  consumers: /aiokafkaconsumer|highlevelconsumer|nconsumer/,
  streamFactories: /getg?k(?:stream|table)|createdirectstream/,
  verbs: /addconsume|capsubscribe|consume/,
  kafkaPrefixed: /kafkaconsumer|kafkasubscribe|kafkalistener|kafkasource|kafkatrigger/,
  frameworks: /batchkafkalistener|flinkkafkaconsumer/,
  streams: /assign$|stream$|table$|globaltable$|addglobalstore/,
  handlers: /listento|eventpattern|messagepattern/,
  readers: /readerconfig|readfromkafka|createreadstream|eachmessage|fetchmessages/,
  others: /newconsumer|newview|input|addsource|withreceivertopics|incoming/,
});

/** Results that a client returns. Code that creates one, for example to replay it, does not use Kafka. */
const clientResult = /^(?:consumer(?:record|message)|consumeresult|delivery(?:result|report))$/;

const adminCall = startsWithAny({
  types: /name$|newtopic|newpartitions|topic(?:spec|config|description|listing)|configresource/,
  metadata: /partitionsfor/,
  operations: /(?:create|describe|delete|alter|list|fetch)\w*(?:topic|partition|offset|config)/,
});

/** Returns the role of a call that matches a library rule. */
export function getRole(
  rule: { readonly role?: TopicRole | 'none'; readonly isChannel?: true },
  site: Call | Mapping,
  declarations: Program['declarations'],
): TopicRole | undefined {
  if (rule.role === 'none') return undefined;
  return rule.role ?? inferRole(site) ?? (rule.isChannel && getChannelRole(site, declarations));
}

/**
 * Returns whether a call writes to a topic or reads from it. Returns undefined if it does neither, or if its
 * name does not indicate a direction.
 */
function inferRole(site: Call | Mapping): TopicRole | undefined {
  const name = normaliseName(site);
  if (clientResult.test(name)) return undefined;
  if (writeCall.test(name)) return 'writes';
  return readCall.test(name) ? 'reads' : undefined;
}

/**
 * Returns true for a call that manages a topic. Such a call neither reads nor writes, so it is not reported
 * as having an unknown direction.
 */
export function isAdministrative(site: Call | Mapping): true | undefined {
  return adminCall.test(normaliseName(site)) || undefined;
}

/** Returns the role of a `@Channel` annotation. It injects either an emitter or a stream to read. */
function getChannelRole(
  { offset }: Call | Mapping,
  declarations: Program['declarations'],
): TopicRole | undefined {
  const type = [...declarations.values()].flat().find(({ value }) => {
    const annotation = value?.kind === 'choice' ? value.options[0] : value;
    return annotation?.kind === 'call' && annotation.offset === offset;
  })?.type;
  if (type === undefined) return undefined;
  return type.includes('Emitter') ? 'writes' : 'reads';
}

function normaliseName(site: Call | Mapping): string {
  const name = site.kind === 'call' ? simpleName(site.callee) : simpleTypeName(site.type ?? '');
  return name?.replaceAll('_', '').toLowerCase() ?? '';
}
