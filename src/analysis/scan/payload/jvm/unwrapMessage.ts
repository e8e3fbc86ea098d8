/** Finds the key and the value inside the types with which frameworks wrap messages and batches. */
import { listPattern } from './builtinTypes.ts';
import type { ClassIndex } from './classIndex.ts';
import { getSimpleName, isTypeVariable, type JvmType } from './jvmType.ts';

export interface MessageTypes {
  readonly key?: JvmType | undefined;
  /** Undefined for a wrapper without type arguments. */
  readonly value: JvmType | undefined;
}

const keyedPattern =
  /^(?:(?:Consumer|Producer|Receiver|Sender|Kafka|IncomingKafka|OutgoingKafka)?Record(?:s|Batch)?|K(?:Stream|Table)|GlobalKTable|Kafka(?:Consumer|Producer|Template))$/;
const wrapperPattern =
  /^(?:(?:Generic)?Message|Flux|Mono|Multi|Uni|Flow|Flowable|Publisher(?:Builder)?|CompletionStage|CompletableFuture|Optional|(?:Mutiny)?Emitter)$/;
const untypedPattern =
  /^(?:String|ByteArray|Bytes|ByteBuffer|Object|Any|JsonNode|ObjectNode|JsonObject|JSONObject|(?:Linked)?(?:Hash)?Map|Void|void|Unit)$/;

/**
 * A class of the workspace is never a wrapper, even if it has a name such as `Message`.
 * @param isBatch false if a list is the content of one message
 */
export function unwrapMessage(type: JvmType | undefined, index: ClassIndex, isBatch = false): MessageTypes {
  if (type === undefined) return { value: undefined };
  const name = getSimpleName(type);
  const [first, second] = type.arguments;
  if (keyedPattern.test(name) && !index.resolve(type)) return { key: first, value: second };
  if (wrapperPattern.test(name) && !index.resolve(type)) return unwrapMessage(first, index, isBatch);
  if (!listPattern.test(name)) return { value: type };
  const element = unwrapMessage(first, index);
  return isBatch || element.value !== first ? element : { value: type };
}

/** Returns true if the type does not describe the content of a message. */
export function isUntyped(type: JvmType): boolean {
  return isTypeVariable(type) || untypedPattern.test(getSimpleName(type));
}
