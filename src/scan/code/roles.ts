/**
 * What a program does with the topics it names: it writes to them or reads them, as far as the call's name
 * tells.
 */
import type { Role } from '../recogniser.ts';
import { type Call, lastName, type Mapping, simpleType } from './program.ts';

const writes =
  /^(?:a?send|produce|publish|asyncpublish|emit|deliver|buffer|write|push|to$|tokafka|through$|repartition|producer|futurerecord|baserecord|kafkaproducer|kafkasink|kafkaoutput|flinkkafkaproducer|addsink|createwritestream|newemitter|newsender|output|addproducer|setdefaulttopic|defaultproducetopic|messagetosend|topicmessages|withsendertopic|outgoing)/;
const reads =
  /^(?:subscribe(?!toresponseof)|aiokafkaconsumer|highlevelconsumer|nconsumer|getg?k(?:stream|table)|createdirectstream|addconsume|capsubscribe|consume|kafkaconsumer|kafkasubscribe|kafkalistener|kafkasource|kafkatrigger|batchkafkalistener|flinkkafkaconsumer|assign$|stream$|table$|globaltable$|addglobalstore|listento|eventpattern|messagepattern|readerconfig|readfromkafka|createreadstream|eachmessage|fetchmessages|newconsumer|newview|input|addsource|withreceivertopics|incoming)/;

const administration =
  /^(?:name$|newtopic|newpartitions|topic(?:spec|config|description|listing)|configresource|partitionsfor|(?:create|describe|delete|alter|list|fetch)\w*(?:topic|partition|offset|config))/;

/** Undefined where nobody can tell: who creates or describes a topic does neither. */
export function roleOf(place: Call | Mapping): Role | undefined {
  const name = plainName(place);
  if (writes.test(name)) return 'writes';
  return reads.test(name) ? 'reads' : undefined;
}

/** Returns true for a call that manages a topic. Such a call is not a use whose direction is unknown. */
export function isAdministrative(place: Call | Mapping): true | undefined {
  return administration.test(plainName(place)) || undefined;
}

function plainName(place: Call | Mapping): string {
  const name = place.kind === 'call' ? lastName(place.callee) : simpleType(place.type ?? '');
  return name?.replaceAll('_', '').toLowerCase() ?? '';
}
