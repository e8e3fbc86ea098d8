/** Infers from the name of a call whether it writes to a topic, reads from it or manages it. */
import type { TopicRole } from '../recogniser.ts';
import { type Call, type Mapping, simpleName, simpleTypeName } from './program.ts';

const writeCall =
  /^(?:a?send|produce|publish|asyncpublish|emit|deliver|buffer|write|push|to$|tokafka|through$|repartition|producer|futurerecord|baserecord|kafkaproducer|kafkasink|kafkaoutput|flinkkafkaproducer|addsink|createwritestream|newemitter|newsender|output|addproducer|setdefaulttopic|defaultproducetopic|messagetosend|topicmessages|withsendertopic|outgoing)/;
const readCall =
  /^(?:subscribe(?!toresponseof)|aiokafkaconsumer|highlevelconsumer|nconsumer|getg?k(?:stream|table)|createdirectstream|addconsume|capsubscribe|consume|kafkaconsumer|kafkasubscribe|kafkalistener|kafkasource|kafkatrigger|batchkafkalistener|flinkkafkaconsumer|assign$|stream$|table$|globaltable$|addglobalstore|listento|eventpattern|messagepattern|readerconfig|readfromkafka|createreadstream|eachmessage|fetchmessages|newconsumer|newview|input|addsource|withreceivertopics|incoming)/;

const adminCall =
  /^(?:name$|newtopic|newpartitions|topic(?:spec|config|description|listing)|configresource|partitionsfor|(?:create|describe|delete|alter|list|fetch)\w*(?:topic|partition|offset|config))/;

/** Returns undefined if the call neither writes nor reads, or if its name does not show which. */
export function inferRole(site: Call | Mapping): TopicRole | undefined {
  const name = normaliseName(site);
  if (writeCall.test(name)) return 'writes';
  return readCall.test(name) ? 'reads' : undefined;
}

/**
 * Returns true for a call that manages a topic. Such a call is not reported as a use with an unknown
 * direction.
 */
export function isAdministrative(site: Call | Mapping): true | undefined {
  return adminCall.test(normaliseName(site)) || undefined;
}

function normaliseName(site: Call | Mapping): string {
  const name = site.kind === 'call' ? simpleName(site.callee) : simpleTypeName(site.type ?? '');
  return name?.replaceAll('_', '').toLowerCase() ?? '';
}
