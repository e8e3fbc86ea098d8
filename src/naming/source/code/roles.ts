/** What a program does with the topics it names: it writes to them or reads them, as far as the call's name tells. */
import { type Call, lastName, type Mapping, simpleType } from './program.ts';

export type Role = 'writes' | 'reads';

const writes =
  /^(?:a?send|produce|publish|asyncpublish|emit|deliver|buffer|write|push|to$|tokafka|through$|repartition|producer|futurerecord|baserecord|kafkaproducer|kafkasink|kafkaoutput|flinkkafkaproducer|addsink|createwritestream|newemitter|newsender|output|addproducer|setdefaulttopic|defaultproducetopic|messagetosend|topicmessages|withsendertopic|outgoing)/;
const reads =
  /^(?:subscribe(?!toresponseof)|aiokafkaconsumer|highlevelconsumer|nconsumer|getg?k(?:stream|table)|createdirectstream|addconsume|capsubscribe|consume|kafkaconsumer|kafkasubscribe|kafkalistener|kafkasource|kafkatrigger|batchkafkalistener|flinkkafkaconsumer|assign$|stream$|table$|globaltable$|addglobalstore|listento|eventpattern|messagepattern|readerconfig|readfromkafka|createreadstream|eachmessage|fetchmessages|newconsumer|newview|input|addsource|withreceivertopics|incoming)/;

/** Undefined where nobody can tell: who creates or describes a topic does neither. */
export function roleOf(place: Call | Mapping): Role | undefined {
  const said = place.kind === 'call' ? lastName(place.callee) : simpleType(place.type ?? '');
  const name = said?.replaceAll('_', '').toLowerCase() ?? '';
  if (writes.test(name)) return 'writes';
  return reads.test(name) ? 'reads' : undefined;
}
