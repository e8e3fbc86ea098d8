/** Records the subscriptions, publications and JSON conversions that the interpreter reaches. */
import type { SyntaxNode } from '../../code/syntax/syntaxNode.ts';
import { findParsedFormat } from '../dynamic/parsedTexts.ts';
import type { TopicSite } from '../payloadType.ts';
import { UnknownGuards } from '../unknownGuards.ts';
import {
  type Conversion,
  createValue,
  type Guard,
  listContents,
  type TopicUse,
  type TypeUse,
  type Value,
} from './value.ts';

export class MessageLog {
  readonly uses: TopicUse[] = [];
  /** The conditions of the branches that are being executed. */
  readonly guards: Guard[] = [];
  isInsideSite = false;
  /** True if a decoded message is returned to a caller that has not run. */
  returnsMessage = false;
  readonly #site: TopicSite;

  constructor(site: TopicSite) {
    this.#site = site;
  }

  /** Makes a value a consumer of the topics. */
  subscribe(consumer: Value, topics: readonly Value[]): TopicUse {
    const use = this.#addUse(topics, 'reads');
    consumer.part = { kind: 'consumer', use };
    return use;
  }

  publish(topic: Value, conversion: Conversion | undefined): TopicUse {
    const use = this.#addUse([topic], 'writes');
    if (conversion !== undefined) use.conversions.push(conversion);
    return use;
  }

  encode(node: SyntaxNode, type: TypeUse | undefined, serializer: string): Conversion {
    return { node, type, serializer, guards: [], expectations: [] };
  }

  /** Records that the input is read into the target, if the input comes from a message. */
  decode(node: SyntaxNode, input: Value | undefined, target: Value, serializer: string): Value {
    const outer = input?.decoded;
    const use = input && this.findUse(input);
    if (!use || (!outer && input?.part?.kind !== 'value')) return target;
    const guards = [...this.guards];
    const conversion = { node, type: target.type, serializer, outer, guards, expectations: [] };
    use.conversions.push(conversion);
    target.decoded = { conversion, path: [] };
    target.fields.clear();
    return target;
  }

  /** Returns the subscription from whose message a value comes. */
  findUse({ decoded, part }: Value): TopicUse | undefined {
    if (decoded === undefined) return part?.use;
    return this.uses.find(({ conversions }) => conversions.includes(decoded.conversion));
  }

  /** Records the expression if its value is the content of a message. */
  addRead(node: SyntaxNode, value: Value): void {
    if (value.decoded !== undefined || /^(?:key|value|header)$/.test(value.part?.kind ?? ''))
      this.findUse(value)?.unknownGuards.addContent(node);
  }

  /** Records the format of a text if the callee is a known parser. */
  addParsedText(callee: string, nodes: readonly SyntaxNode[], args: readonly Value[]): void {
    const hasLayout = callee === 'time.Parse';
    const subject = args[hasLayout ? 1 : 0];
    const use = subject && this.findUse(subject);
    if (!subject || !use) return;
    const format = findParsedFormat(hasLayout ? `${callee} ${nodes[0]?.text}` : callee);
    if (format !== undefined) use.parsedTexts.push({ subject, format });
  }

  /** Returns a member of a consumed record, under the names that the Kafka clients use. */
  selectMember({ part }: Value, name: string): Value | undefined {
    if (part?.kind !== 'record') return undefined;
    if (name === 'Topic') return createValue({ part, constants: [this.#site.topic] });
    if (/^(?:Value|Payload)$/.test(name)) return createValue({ part: { ...part, kind: 'value' } });
    if (name === 'Key') return createValue({ part: { ...part, kind: 'key' } });
    if (name === 'Headers') return createValue({ part: { ...part, kind: 'headers' } });
    return createValue(/^(?:Message|TopicPartition|Records)$/.test(name) ? { part } : {});
  }

  /** Returns true if a call that receives the value can lead to a conversion. */
  isRelevant(value: Value): boolean {
    return listContents(value).some(
      ({ part, encoded, isAtSite, constants }) =>
        part ?? encoded ?? (isAtSite === true || constants?.[0] === this.#site.topic),
    );
  }

  #addUse(values: readonly Value[], role: TopicSite['role']): TopicUse {
    const topics = values.flatMap((value) => (value.items.length > 0 ? value.items : [value]));
    const isAtSite = this.isInsideSite || [...values, ...topics].some((topic) => topic.isAtSite);
    const use = {
      topics,
      isAtSite,
      conversions: [],
      branches: [],
      parsedTexts: [],
      unknownGuards: new UnknownGuards(),
      requiredHeaders: new Set<string>(),
    };
    if (role === this.#site.role) this.uses.push(use);
    return use;
  }
}
