/** Models the calls of System.Text.Json, Json.NET, Confluent's client and .NET's dependency injection. */
import { readName } from '../../code/languages/csharp/csharpNodes.ts';
import type { Sources } from '../dynamic/sources.ts';
import type { Interpreter } from '../interpreter/interpreter.ts';
import type { Call } from '../interpreter/language.ts';
import { createValue, listContents, type TypeUse, useType, type Value } from '../interpreter/value.ts';
import type { PartType } from '../payloadType.ts';
import { type CsharpClasses, csharpPaths } from './csharpClasses.ts';
import { listTypeArguments } from './readCsharpConstruct.ts';

/** The description of options that the code does not show. No type is derived with them. */
export const unknownOptions = 'unknown';
const maxSerializerFiles = 10;
const rawValueType = /^(?:string|String|byte\[\]|Ignore|Null)\??$/;
const keyFormats: ReadonlyMap<string, string> = new Map([
  ['int', 'int'],
  ['long', 'long'],
]);

export class CsharpLibraries {
  readonly #classes: CsharpClasses;
  readonly #sources: Sources;

  constructor(classes: CsharpClasses, sources: Sources) {
    this.#classes = classes;
    this.#sources = sources;
  }

  call(call: Call, interpreter: Interpreter): Value | undefined {
    const { name, receiver, args, typeArgs } = call;
    const [first] = args;
    const result = convertJson(call, interpreter) ?? this.#callClient(call, interpreter);
    if (result !== undefined) return result;
    if (/^Get(?:Required)?Service$/.test(name)) return createValue({ type: typeArgs[0] });
    if (/^Get(?:Value|Section|EnvironmentVariable)$/.test(name))
      return createValue({ name: String(first?.constants?.[0] ?? '') });
    if (/^Get(?:String|Bytes)$/.test(name)) return first;
    if (/^(?:Build|Set[A-Z]\w+|AsSyncOverAsync|ConfigureAwait|To(?:Array|List|String)|Trim)$/.test(name)) {
      if (first !== undefined) receiver?.fields.set(`#${name}`, first);
      return receiver;
    }
    if (name === 'Add' && first) receiver?.items.push(first);
    if (name === 'Invoke' && receiver) return interpreter.invoke(receiver, args);
    // A library such as `Task.Run` calls the functions that it receives.
    const results = args.filter(({ closure }) => closure).map((callback) => interpreter.invoke(callback, []));
    return results[0];
  }

  #callClient({ node, name, receiver, args }: Call, { log }: Interpreter): Value | undefined {
    const [first, second] = args;
    if (receiver === undefined) return undefined;
    const { part } = receiver;
    if (name === 'Subscribe' && first !== undefined) {
      log.subscribe(receiver, [first]).key = readKey(receiver);
      return createValue();
    }
    if (name === 'Consume' && part?.kind === 'consumer') {
      const type = getClientTypes(receiver)[1];
      const record = createValue({ part: { ...part, kind: 'record' } });
      if (type === undefined || rawValueType.test(type.node.text)) return record;
      const serializer = this.#describeSerializer(receiver, type, 'SetValueDeserializer');
      const value = log.decode(node, log.selectMember(record, 'Value'), createValue({ type }), serializer);
      record.fields.set('Value', value).set('Message', record);
      return record;
    }
    if (name === 'GetLastBytes' && part?.kind === 'headers' && typeof first?.constants?.[0] === 'string') {
      // This method throws if the header is missing.
      if (log.guards.length === 0) part.use.requiredHeaders.add(first.constants[0]);
      return createValue({ name: first.constants[0], part: { ...part, kind: 'header' } });
    }
    const value = second?.fields.get('Value');
    if (!/^Produce(?:Async)?$/.test(name) || first === undefined || value === undefined) return undefined;
    const type = getClientTypes(receiver)[1];
    const isTyped = type !== undefined && !rawValueType.test(type.node.text);
    const serializer = isTyped ? this.#describeSerializer(receiver, type, 'SetValueSerializer') : '';
    log.publish(first, isTyped ? log.encode(node, type, serializer) : value.encoded);
    return createValue();
  }

  /** Describes the serializer of a typed client. An injected client is built elsewhere in the project. */
  #describeSerializer(client: Value, type: TypeUse, setter: string): string {
    const serializer = client.fields.get(`#${setter}`)?.type ?? this.#findOnlySerializer(type, setter);
    const source = serializer && this.#classes.findClass(serializer)?.node.text;
    // The serializers of the schema registry write a header before the JSON.
    if (source === undefined || !/\bJson(?:Serializer|Convert)\./.test(source)) return unknownOptions;
    const hasForeignOptions = /JsonSerializer(?:Options|Settings)\??\s+\w+\s*[,)]/.test(source);
    return hasForeignOptions ? unknownOptions : source;
  }

  #findOnlySerializer({ node }: TypeUse, setter: string): TypeUse | undefined {
    const paths = this.#sources.workspace.findMentions(this.#sources.getPath(node), csharpPaths, setter);
    const types = paths
      .slice(0, maxSerializerFiles)
      .flatMap((path) => this.#sources.parse(path)?.descendants(['invocation_expression']) ?? [])
      .filter((call) => call.field('function')?.text.endsWith(setter))
      .map((call) => call.field('arguments')?.descendants(['object_creation_expression'])[0]?.field('type'));
    return new Set(types.map(readName)).size === 1 ? useType(types[0], new Map()) : undefined;
  }
}

function convertJson(
  { node, name, receiver, args, typeArgs }: Call,
  { log }: Interpreter,
): Value | undefined {
  const library = receiver?.name ?? '';
  const [input, ...rest] = args;
  if (!/^Json(?:Serializer|Convert)$/.test(library) || input === undefined) return undefined;
  const isDecoding = name.startsWith('Deserialize');
  if (!isDecoding && !name.startsWith('Serialize')) return undefined;
  const type = typeArgs[0] ?? (isDecoding ? rest.shift() : input)?.type;
  const options = rest.filter((option) => !/^(?:Indented|None)$/.test(option.name));
  const isKnown = options.every((option) => option.isCreated || /^(?:Web|Default)$/.test(option.name));
  const serializer = isKnown
    ? [library, ...options.flatMap(listContents).map(describeOption)].join(' ')
    : unknownOptions;
  if (isDecoding) return log.decode(node, input, createValue({ type }), serializer);
  return createValue({ encoded: log.encode(node, type, serializer) });
}

/** Lists the names in an options object, in the form in which source code contains them. */
function describeOption({ name, type, fields }: Value): string {
  const flags = [...fields]
    .filter(([, value]) => value.constants?.[0] === true)
    .map(([key]) => `${key} = true`);
  const policy = fields.get('PropertyNamingPolicy');
  const converterPolicy = /EnumConverter/.test(type?.node.text ?? '') ? fields.get('#0') : undefined;
  return [
    name === 'Web' ? name : '',
    policy ? `PropertyNamingPolicy = ${policy.name || policy.type?.node.text || 'null'}` : '',
    type ? `${type.node.text}(${converterPolicy?.name ?? ''})` : '',
    ...flags,
  ].join(' ');
}

/** Returns the key type and the value type of a consumer, a producer or their builders. */
function getClientTypes({ type }: Value): readonly (TypeUse | undefined)[] {
  const args = listTypeArguments(type?.node);
  return type ? args.map((node) => useType(node, type.bindings) ?? { node, bindings: type.bindings }) : [];
}

/** The deserializers for numbers reject a missing key. */
function readKey(consumer: Value): PartType | undefined {
  const format = keyFormats.get(getClientTypes(consumer)[0]?.node.text ?? '');
  if (format === undefined || consumer.fields.has('#SetKeyDeserializer')) return undefined;
  return { type: { kind: 'integer' }, isRequired: true, format };
}
