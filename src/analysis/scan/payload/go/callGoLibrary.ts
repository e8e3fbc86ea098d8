/** Models the calls of `encoding/json`, kafka-go, Sarama, Confluent's client, franz-go and Watermill. */
import type { Interpreter } from '../interpreter/interpreter.ts';
import type { Call } from '../interpreter/language.ts';
import { createValue, listContents, type Value } from '../interpreter/value.ts';

const jsonPackage = /^(?:json|jsoniter|gojson|sonic|easyjson|Config(?:Fastest|Default|Compatible\w+))$/;
const pollMethod = /^(?:(?:Read|Fetch)Message|ReadBatch|Poll\w*|Messages|Events|Records|RecordIter|Next)$/;
/** The calls that keep the content of their first argument. */
const conversion =
  /^(?:string|(?:Byte|String)Encoder|RawMessage|TrimSpace|New(?:Reader|Buffer|BufferString|Decoder|Writer))$/;

export function callGoLibrary(call: Call, interpreter: Interpreter): Value | undefined {
  const { name, args } = call;
  const [first, ...rest] = args;
  if (name === 'append' && first) return createValue({ items: [...first.items, ...rest] });
  if (/^(?:Getenv|GetString)$/.test(name)) return createValue({ name: String(first?.constants?.[0] ?? '') });
  return (
    convertJson(call, interpreter) ??
    consume(call, interpreter) ??
    publish(call, interpreter) ??
    (conversion.test(name) ? first : runCallbacks(call, interpreter))
  );
}

function convertJson({ node, name, receiver, args }: Call, { log }: Interpreter): Value | undefined {
  const [first, second] = args;
  if (name === 'Decode' && receiver?.fields.has('#json') && first)
    return log.decode(node, receiver.fields.get('#json'), first, '') && createValue();
  if (!jsonPackage.test(receiver?.name ?? '') || first === undefined) return undefined;
  if (name === 'NewDecoder') return createValue({ fields: new Map([['#json', first]]) });
  if (/^Marshal/.test(name)) return createValue({ encoded: log.encode(node, first.type, '') });
  if (!/^Unmarshal/.test(name) || second === undefined) return undefined;
  log.decode(node, first, second, '');
  return createValue();
}

function consume({ name, receiver, args }: Call, interpreter: Interpreter): Value | undefined {
  const subscribe = (topics: readonly (Value | undefined)[], consumer = createValue()) => {
    interpreter.log.subscribe(
      consumer,
      topics.flatMap((topic) => topic ?? []),
    );
    return consumer;
  };
  const [first, second, third] = args;
  const part = receiver?.part;
  if (part !== undefined && pollMethod.test(name)) return createValue({ part: { ...part, kind: 'record' } });
  if (name === 'NewReader' && first?.type?.node.text.endsWith('ReaderConfig'))
    return subscribe([first.fields.get('Topic'), first.fields.get('GroupTopics')]);
  if (name === 'ConsumePartition') return subscribe([first]);
  if (name === 'DialLeader')
    return subscribe([args[3]], createValue({ fields: new Map([['Topic', args[3] ?? createValue()]]) }));
  if (name === 'ConsumeTopics') return subscribe(args);
  if (name === 'DefaultProduceTopic' && first) return createValue({ fields: new Map([['Topic', first]]) });
  if (name === 'NewClient') {
    const options = args.flatMap(listContents);
    const fields = new Map(options.find((option) => option.fields.has('Topic'))?.fields);
    return createValue({ part: options.find((option) => option.part)?.part, fields });
  }
  // Watermill takes a context first, and returns a channel.
  if (name === 'Subscribe' && /ctx|Background/i.test(first?.name ?? '')) {
    const { part: channel } = subscribe([second]);
    return createValue({ part: channel && { ...channel, kind: 'record' } });
  }
  if (/^Subscribe(?:Topics)?$/.test(name) && receiver) return subscribe([first], receiver) && createValue();
  if (name !== 'Consume' || third === undefined) return undefined;
  return interpreter.invoke(interpreter.getMember(third, 'ConsumeClaim'), [
    createValue(),
    subscribe([second]),
  ]);
}

function publish({ name, receiver, args }: Call, { log }: Interpreter): Value | undefined {
  if (!/^(?:WriteMessages|SendMessages?|Produce(?:Sync)?)$/.test(name)) return undefined;
  const messages = args
    .flatMap((value) => [value, ...value.items])
    .filter(({ fields }) => fields.has('Value'));
  for (const { fields } of messages) {
    const topic =
      fields.get('Topic') ??
      fields.get('TopicPartition')?.fields.get('Topic') ??
      receiver?.fields.get('Topic');
    if (topic !== undefined) log.publish(topic, fields.get('Value')?.encoded);
  }
  return createValue();
}

/** Runs the functions that a library receives, as in `fetches.EachRecord(…)` and `group.Go(…)`. */
function runCallbacks({ receiver, args }: Call, interpreter: Interpreter): undefined {
  const records = receiver?.part?.kind === 'record' ? [receiver] : [];
  for (const callback of args)
    if (callback.closure?.scope.parent || records.length > 0) interpreter.invoke(callback, records);
}
