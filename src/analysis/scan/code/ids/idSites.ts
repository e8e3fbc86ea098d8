/** The rules for the expressions that set a client's ID. The libraries of all languages use similar names. */
import { equalsAny } from '../../patterns.ts';
import { type Call, type Expression, expressionText, type Program, simpleName } from '../program.ts';

/**
 * `application` is the ID of a Kafka Streams application, which is also its group ID. `postfix` replaces
 * the suffix that NestJS appends.
 */
export type IdKind = 'group' | 'application' | 'client' | 'transaction' | 'postfix';

export interface IdSite {
  readonly kind: IdKind;
  readonly value: Expression;
  /** The offset of the call or mapping that contains the value. */
  readonly offset: number;
  /** The names of the calls, variables and keys around the value, outermost first. */
  readonly context: string;
  /** See `TopicCallSite.supplies`. */
  readonly supplies?: string | undefined;
}

/** The names of options, setters and properties, in lower case and without separators. */
const optionRules: readonly (readonly [IdKind, RegExp])[] = [
  ['group', /^(?:groupid|consumergroup(?:id)?|group)$/],
  ['application', /^applicationid$/],
  ['postfix', /^postfixid$/],
  ['client', /^clientid(?:prefix)?$/],
  ['transaction', /^transaction(?:al)?id(?:prefix)?$/],
];
/** The calls that take a group ID as a positional argument. */
const positionalRules: readonly { readonly callee: RegExp; readonly index: number }[] = [
  {
    callee:
      /^(?:sarama\.NewConsumerGroup|cluster\.NewConsumer|Kafka\.(?:createC|c)onsumer)$|\.TopicEndpoint$/,
    index: 1,
  },
  { callee: /^(?:sarama\.NewConsumerGroupFromClient|goka\.(?:Define)?Group|faust\.App)$/, index: 0 },
];
/** Kafka's own property names need no context. */
const propertyName = /^(?:kafka\.)?[a-z]+\.id$|_ID_CONFIG$/;
/** Elsewhere, `groupId` and `clientId` are probably the application's own data. */
const clientContext =
  /ka(?:ra)?fka|kgo|consum|producer|reader|dialer|transport|subscribe|container|conf|cfg|option|setting|Application/i;
const keyValueCall = equalsAny({
  setters: /put\w*|[sS]et(?:Property|Key)?|with\w+|Add|insert|option|\w+Property/,
  pairs: /of|Pair|entry|->/,
});

/** Matches every text that has a site. */
export const idPrefilter =
  /(?:group|client|application|transaction(?:al)?)[._]?id(?:_config|prefix)?\b(?!\(\))|consumer_?group(?:FromClient)?\s*[(=:]/i;

export function findIdKind(name: string): IdKind | undefined {
  const key = name.toLowerCase().replace(/^(?:set|with|kafka)|_config$|[^a-z]/g, '');
  return optionRules.find(([, pattern]) => pattern.test(key))?.[0];
}

export function findIdSites({ calls, structs, declarations, imports }: Program): readonly IdSite[] {
  const isMicronaut = imports.some(({ module }) => module.startsWith('io.micronaut'));
  const sites = new Map<Expression, IdSite>();
  const visit = (value: Expression, context: string): void => {
    if (value.kind === 'sequence') for (const item of value.items) visit(item, context);
    if (value.kind === 'choice') for (const option of value.options) visit(option, context);
    if (value.kind === 'mapping')
      for (const entry of value.entries) visitOption(entry.key, entry.value, value.offset, context);
  };
  const visitOption = (name: string, value: Expression, offset: number, context: string): void => {
    const kind = findIdKind(name);
    const isClientOption = propertyName.test(name.replace(/=$/, '')) || clientContext.test(context);
    if (kind === undefined || value.kind === 'mapping') visit(value, `${context} ${name}`);
    else if (isClientOption && !sites.has(value)) sites.set(value, { kind, value, offset, context });
  };
  for (const call of calls) {
    const { callee, arguments: args, offset } = call;
    const method = simpleName(callee) ?? '';
    // The group of a Spring listener applies to no other listener.
    if (method === 'KafkaListener' && !isMicronaut) continue;
    const context = describeCallee(call);
    const groupIndex = positionalRules.find((rule) => rule.callee.test(context))?.index;
    for (const [index, { name, value }] of args.entries()) {
      const key = index % 2 === 1 && keyValueCall.test(method) ? args[index - 1]?.value : undefined;
      // The properties may already contain another ID.
      const stored: Expression = method === 'putIfAbsent' ? { kind: 'unknown' } : value;
      if (name !== undefined) visitOption(name, value, offset, context);
      else if (index === groupIndex) visitOption('group.id', value, offset, context);
      else if (key !== undefined) visitOption(simpleName(key) ?? expressionText(key), stored, offset, '');
      else visitOption(args.length === 1 && call.form === 'call' ? method : '', value, offset, context);
    }
  }
  for (const struct of structs) visit(struct, struct.type ?? '');
  for (const { name, value } of [...declarations.values()].flat())
    if (value !== undefined) visit(value, name);
  return [...sites.values()];
}

/** Returns the names in a chain of calls: `Consumer.from_hosts.with_group`. */
function describeCallee({ callee }: Call): string {
  if (callee.kind !== 'member' || callee.object.kind !== 'call') return expressionText(callee);
  return `${describeCallee(callee.object)}.${callee.name}`;
}
