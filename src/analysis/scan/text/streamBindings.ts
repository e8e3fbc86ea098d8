/** Determines the binder and the direction of each Spring Cloud Stream binding in a configuration file. */
import type { TopicRole } from '../recogniserResult.ts';
import { mentionsKafka, mentionsOtherBroker } from './brokerKeywords.ts';
import type { ConfigSetting } from './configTree.ts';
import { splitKeyWords } from './topicKeys.ts';

const destination = /^spring\.cloud\.stream\.bindings\.(.+)\.destination$/i;
/**
 * Matches a binding property. It captures the optional binder prefix, the binding name, and the first key
 * below it.
 */
const bindingProperty =
  /^spring\.cloud\.stream\.(?:([\w-]+)\.(?:streams\.)?)?bindings\.(.+?)\.(binder|group|consumer|producer)(?:\.|$)/i;
const functionBinding = /^(.+)-(in|out)-\d+$/;
/**
 * Words that form a phrase with "in" or "out", which then does not indicate a direction. For example, the
 * binding `check-in` may be an output.
 */
const phrasalVerb =
  /^(?:check(?:ed)?|sign(?:ed)?|log(?:ged)?|opt(?:ed)?|clock(?:ed)?|stock|sold|time[d]?|pay|cash|plug|roll|lock(?:ed)?|drop|transfer)$/;

export class StreamBindings {
  /** The binder that a binding selects, by the name of the binding. */
  readonly #binders = new Map<string, string>();
  /** The types of the custom binders that the file defines, by name. */
  readonly #binderTypes = new Map<string, string>();
  /** The binder-specific sections in which a binding has properties: `kafka`, `rabbit`. */
  readonly #sections = new Map<string, Set<string>>();
  readonly #roles = new Map<string, Set<TopicRole>>();
  /** The generated name of a function's binding, by its alias. */
  readonly #namesByAlias = new Map<string, string>();
  #defaultBinder: string | undefined;
  /**
   * The functions that `function.definition` lists, as the prefixes of their binding names. Undefined if the
   * file does not list any.
   */
  #functions: Set<string> | undefined;

  readonly #hasOtherBinder: boolean;

  /** @param hasOtherBinder true if a binding that selects no binder uses another messaging system */
  constructor(settings: readonly ConfigSetting[], hasOtherBinder: boolean) {
    this.#hasOtherBinder = hasOtherBinder;
    for (const { path, text } of settings)
      if (path[0] === 'spring' && path[1] === 'cloud') this.#add(path.join('.'), text.value);
  }

  /**
   * Returns true for the destination of a binding that uses RabbitMQ or another messaging system instead of
   * Kafka.
   */
  isForOtherBroker(path: string): boolean {
    const name = destination.exec(path)?.[1];
    if (name === undefined) return this.#hasOtherBinder && path === 'spring.cloud.stream.default.destination';
    const binder = this.#binders.get(name) ?? this.#defaultBinder;
    const types =
      binder === undefined
        ? [...(this.#sections.get(name) ?? [])]
        : [this.#binderTypes.get(binder) ?? binder];
    return (this.#hasOtherBinder || types.some(isOtherBinder)) && !types.some(mentionsKafka);
  }

  /** Returns the direction of the binding whose destination is at `path`, if the file determines it. */
  getRole(path: string): TopicRole | undefined {
    const name = destination.exec(path)?.[1];
    if (name === undefined) return undefined;
    const [, functionName, direction] = functionBinding.exec(this.#namesByAlias.get(name) ?? name) ?? [];
    // StreamBridge can send to any output binding. An input binding is read only if its function is bound.
    if (direction === 'out') return 'writes';
    if (functionName !== undefined) return this.#isBound(functionName) ? 'reads' : undefined;
    const roles = this.#roles.get(name) ?? new Set();
    return inferRoleFromName(name) ?? (roles.size === 1 ? [...roles][0] : undefined);
  }

  #isBound(functionName: string): boolean {
    return this.#functions?.has(functionName.replace(/[^\w]/g, '')) ?? true;
  }

  #add(path: string, value: string): void {
    const alias = /^spring\.cloud\.stream\.function\.bindings\.(.+)$/.exec(path)?.[1];
    const binder = /^spring\.cloud\.stream\.binders\.([^.]+)\.type$/.exec(path)?.[1];
    const listDirection = /^spring\.cloud\.stream\.(in|out)put-?bindings$/i.exec(path)?.[1];
    if (alias !== undefined) this.#namesByAlias.set(value, alias);
    else if (binder !== undefined) this.#binderTypes.set(binder, value);
    else if (listDirection !== undefined)
      for (const name of value.split(';'))
        addTo(this.#roles, name.trim(), listDirection === 'in' ? 'reads' : 'writes');
    else if (/^spring\.cloud\.stream\.default[-.]?binder$/i.test(path)) this.#defaultBinder = value;
    else if (/^spring\.cloud\.(?:stream\.)?function\.definition$/.test(path)) this.#addFunctions(value);
    else this.#addProperty(path, value);
  }

  /** `clean|pack;ship` binds two functions, with the prefixes `cleanpack` and `ship`. */
  #addFunctions(definition: string): void {
    if (definition.includes('${')) return;
    this.#functions ??= new Set();
    for (const functionName of definition.split(/[;,]/))
      this.#functions.add(functionName.replace(/[^\w]/g, ''));
  }

  #addProperty(path: string, value: string): void {
    const [, section, name, key] = bindingProperty.exec(path) ?? [];
    if (name === undefined) return;
    if (section !== undefined) addTo(this.#sections, name, section);
    // `group` does not indicate an input, because many files also set it on outputs, where it is ignored.
    if (key === 'binder') this.#binders.set(name, value);
    else if (key !== 'group') addTo(this.#roles, name, key === 'consumer' ? 'reads' : 'writes');
  }
}

export function destinationKey(binding: string): string {
  return `spring.cloud.stream.bindings.${binding}.destination`;
}

export function isOtherBinder(type: string): boolean {
  return mentionsOtherBroker(type) || /rocketmq|eventhubs/i.test(type);
}

/** Applies the naming convention of annotation-based bindings: `input`, `orders-out`, `outboundOrders`. */
function inferRoleFromName(name: string): TopicRole | undefined {
  const words = splitKeyWords(name).filter((word) => !/^(?:channel|binding|\d+)$/.test(word));
  const lastWord =
    phrasalVerb.test(words.at(-2) ?? '') && /^(?:in|out)$/.test(words.at(-1) ?? '') ? '' : words.at(-1);
  const isInput =
    /^(?:in|input\d*|inbound|consumer)$/.test(lastWord ?? '') || /^(?:input|inbound)$/.test(words[0] ?? '');
  const isOutput =
    /^(?:out|output\d*|outbound|producer|publisher)$/.test(lastWord ?? '') ||
    /^(?:output|outbound)$/.test(words[0] ?? '');
  if (isInput === isOutput) return undefined;
  return isInput ? 'reads' : 'writes';
}

function addTo<T>(sets: Map<string, Set<T>>, key: string, value: T): void {
  sets.set(key, (sets.get(key) ?? new Set<T>()).add(value));
}
