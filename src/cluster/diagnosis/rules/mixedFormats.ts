/**
 * Reports producers that use different serializers for one topic. A client that alternates between formats
 * does so on purpose, and a client that changes its format once has been reconfigured.
 */
import { BoundedMap } from '../../../base/collections/boundedMap.ts';
import type { Localizer } from '../../../base/localizer.ts';
import { type RecordSide, readFrame } from '../../../formats/schema/wire.ts';
import { getClientLibrary } from '../clientFamily.ts';
import type { ClusterState } from '../clusterState.ts';
import { typeHeader } from '../consumers/outlier.ts';
import { getTopicKey, MessageSampler, type Sample, sampleLifetimeMs } from '../messageSampler.ts';
import { classifyPayload, describePayloads, fitsKind, type PayloadKind } from '../payloadKind.ts';
import type { Check, Problem, Rule, Subject } from '../rule.ts';

/** The position is that of the first sampled message in the reported format. */
type Evidence = { readonly partition: number; readonly offset: number } & (
  | {
      readonly type: RecordSide;
      readonly kind: PayloadKind;
      readonly otherKind: PayloadKind;
      readonly otherClientId: string | undefined;
    }
  | { readonly type: 'typeHeader' }
  | { readonly type: 'schemaId'; readonly schemaId: number }
);

/** The messages of one client that have the same `variant` in one aspect of their format. */
interface FormatUse extends Pick<Sample, 'partition' | 'offset' | 'publisher'> {
  readonly aspect: Evidence['type'];
  readonly variant: string | number;
  readonly kind: PayloadKind;
  readonly firstAt: number;
  lastAt: number;
  count: number;
}

const maxTopics = 500;
const maxUsesPerTopic = 64;
/** A single bad message is reported by `stuck-consumer`, if it does harm. */
const minMessages = 3;
/** Higher numbers are more likely binary data that starts with a zero byte. */
const maxSchemaId = 1_000_000;
/** The time that consumers get to show that they can read a message without a type header. */
const commitGraceMs = 10_000;

/** The variants that one deserializer cannot both read. */
const conflicts: Readonly<Record<string, readonly string[]>> = {
  key: ['long text', 'int text', 'int long', 'framed text'],
  value: ['framed text', 'binary framed'],
  typeHeader: ['absent present'],
};

class FormatCheck implements Check<Evidence> {
  readonly #sampler = new MessageSampler();
  readonly #topics = new BoundedMap<string, BoundedMap<string, FormatUse>>(maxTopics);

  evaluate(state: ClusterState): readonly Problem<Evidence>[] {
    for (const uses of this.#topics.values())
      for (const [id, { lastAt }] of uses) if (state.now - lastAt >= sampleLifetimeMs) uses.delete(id);
    for (const sample of this.#sampler.read(state, state.topics))
      if (state.now - sample.at < sampleLifetimeMs) this.#add(sample);
    return state.topics.flatMap((topic) => {
      const uses = this.#topics.get(getTopicKey(topic));
      return (uses && findProblem(state, topic.name, [...uses.values()])) ?? [];
    });
  }

  #add(sample: Sample): void {
    const { topic, partition, offset, publisher, at } = sample;
    const uses = this.#topics.getOrCreate(getTopicKey(topic), () => new BoundedMap(maxUsesPerTopic));
    for (const [aspect, variant] of listVariants(sample)) {
      const use = uses.getOrCreate(`${aspect} ${variant} ${publisher?.clientId}`, () => {
        const kind =
          variant === 'framed' ? variant : classifyPayload(sample, aspect === 'key' ? 'key' : 'value').kind;
        return { aspect, variant, kind, partition, offset, publisher, firstAt: at, lastAt: at, count: 0 };
      });
      use.lastAt = Math.max(use.lastAt, at);
      use.count++;
    }
  }
}

function* listVariants(sample: Sample): Generator<readonly [FormatUse['aspect'], FormatUse['variant']]> {
  const { key, value, headers } = sample;
  if (value === null || value.length === 0) return;
  if (key !== null && key.length > 0) yield ['key', getVariant(sample, 'key')];
  const variant = getVariant(sample, 'value');
  yield ['value', variant === 'long' || variant === 'int' ? 'binary' : variant];
  if (variant === 'text')
    yield ['typeHeader', headers.some(({ key }) => key === typeHeader) ? 'present' : 'absent'];
  const schema = variant === 'framed' ? readFrame('value', value, headers)?.schema : undefined;
  if (schema?.type === 'id' && schema.id <= maxSchemaId) yield ['schemaId', schema.id];
}

/** Does not distinguish JSON from text, because one string serializer writes both. */
function getVariant(sample: Sample, side: RecordSide): PayloadKind {
  const isFramed = fitsKind(sample, side, 'framed');
  if (!isFramed && fitsKind(sample, side, 'text')) return 'text';
  // Random bytes are sometimes readable, so only numbers with a leading zero byte differ from text.
  if (sample[side]?.[0] === 0) {
    if (fitsKind(sample, side, 'int')) return 'int';
    if (fitsKind(sample, side, 'long') && (side === 'key' || !isFramed)) return 'long';
  }
  return isFramed ? 'framed' : 'binary';
}

/** Returns at most one problem, because a wrong serializer often changes several aspects. */
function findProblem(state: ClusterState, topic: string, uses: readonly FormatUse[]) {
  const toProblem = ({ publisher }: FormatUse, evidence: Evidence): Problem<Evidence> => ({
    key: topic,
    subject: { role: 'producer', topic, ...publisher },
    evidence,
  });
  for (const type of ['value', 'key'] as const) {
    const [other, use] = findConflict(uses, type) ?? [];
    if (other === undefined || use === undefined) continue;
    const { kind, partition, offset } = use;
    const otherClientId = other.publisher?.clientId;
    return toProblem(use, { type, partition, offset, kind, otherKind: other.kind, otherClientId });
  }
  const untyped = findConflict(uses, 'typeHeader')?.find(({ variant }) => variant === 'absent');
  if (untyped !== undefined && mayNeedTypeHeader(state, topic, untyped))
    return toProblem(untyped, { type: 'typeHeader', partition: untyped.partition, offset: untyped.offset });
  if (uses.some(({ aspect, variant }) => aspect === 'value' && variant === 'binary')) return undefined;
  const unknown = listCurrent(uses, 'schemaId').find(
    ({ variant, count }) => count >= minMessages && state.hasSchema?.(Number(variant)) === false,
  );
  if (unknown === undefined) return undefined;
  const { partition, offset, variant } = unknown;
  return toProblem(unknown, { type: 'schemaId', partition, offset, schemaId: Number(variant) });
}

/** Omits the variants that their client has replaced with another one. */
function listCurrent(uses: readonly FormatUse[], aspect: FormatUse['aspect']): readonly FormatUse[] {
  const candidates = uses.filter((use) => use.aspect === aspect);
  return candidates.filter(
    (use) => !candidates.some((later) => isSameClient(use, later) && later.firstAt > use.lastAt),
  );
}

/** Returns two uses that conflict. The one that started later is last. */
function findConflict(uses: readonly FormatUse[], aspect: FormatUse['aspect']) {
  const current = listCurrent(uses, aspect).toSorted((a, b) => a.firstAt - b.firstAt || b.count - a.count);
  const pairs = current.flatMap((a, index) => current.slice(index + 1).map((b) => [a, b] as const));
  // Without the publishers, only binary data reveals a serializer whose output varies.
  const isDeliberate = pairs.some(
    ([a, b]) =>
      isSameClient(a, b) && (a.publisher !== undefined || [a.variant, b.variant].includes('binary')),
  );
  if (isDeliberate) return undefined;
  return pairs.find(
    ([a, b]) =>
      Math.min(a.count, b.count) >= minMessages &&
      (a.publisher === undefined) === (b.publisher === undefined) &&
      conflicts[aspect]?.includes([a.variant, b.variant].sort().join(' ')),
  );
}

/** Unknown publishers count as one client. */
function isSameClient(a: FormatUse, b: FormatUse): boolean {
  return a.publisher?.clientId === b.publisher?.clientId;
}

/** Only Spring reads the header, and only if it has no default type. */
function mayNeedTypeHeader({ now, groups }: ClusterState, topic: string, use: FormatUse): boolean {
  const readers = groups
    .flatMap(({ members }) => members)
    .filter(({ subscription }) => subscription.includes(topic));
  const wasRead = groups
    .flatMap(({ offsets }) => offsets)
    .some(
      (commit) => commit.topic === topic && commit.partition === use.partition && commit.offset > use.offset,
    );
  const mayBeSpring = readers.length === 0 || readers.some(({ family }) => family === 'java');
  return mayBeSpring && !wasRead && now - use.firstAt >= commitGraceMs;
}

function describeSerializerFix(side: RecordSide, subject: Subject, l10n: Localizer): string {
  const describeSetting = (name: string) => l10n.t('Set the same {0} in all producers of the topic.', name);
  if (getClientLibrary(subject) === 'nestjs') return describeSetting('options.serializer');
  switch (subject.family) {
    case 'python':
      return describeSetting(`${side}_serializer`);
    case 'platformatic':
      return describeSetting(`serializers.${side}`);
    case 'java':
      return l10n.t(
        'Set the same {0}.serializer in all producers of the topic (spring.kafka.producer.{0}-serializer in Spring).',
        side,
      );
    case 'kafkajs':
      return l10n.t('Encode message.{0} like the other producers, and pass the Buffer to send().', side);
    case 'librdkafka':
      return l10n.t('Serialize the {0} argument of produce() like the other producers.', side);
    case 'go':
      return l10n.t(
        'Encode the {0} field of the message like the other producers.',
        side === 'key' ? 'Key' : 'Value',
      );
    default:
      return l10n.t('Use the same serializer in all producers of the topic.');
  }
}

export const mixedFormats: Rule<Evidence> = {
  id: 'mixed-formats',
  description: 'Producers use different serializers for one topic.',
  severity: 'warning',
  needsActivity: false,
  createCheck: () => new FormatCheck(),
  explain({ subject, evidence }, l10n) {
    const { topic = '', clientId } = subject;
    const { partition, offset } = evidence;
    const example =
      clientId === undefined
        ? l10n.t('See partition {0}, offset {1}.', partition, offset)
        : l10n.t('See partition {0}, offset {1}, from client {2}.', partition, offset, clientId);
    if (evidence.type === 'schemaId')
      return {
        label: l10n.t('unknown schema ID'),
        message: `${l10n.t('Topic {0} has values with schema ID {1}, which is not in the schema registry.', topic, evidence.schemaId)} ${example}`,
        fix: l10n.t(
          'Check the schema registry URL of the producer. If the registry was reset, restart the producer, because it caches schema IDs.',
        ),
      };
    if (evidence.type === 'typeHeader')
      return {
        label: l10n.t('missing type header'),
        message: `${l10n.t('Some messages in topic {0} lack the {1} header that the others have.', topic, typeHeader)} ${example}`,
        fix: l10n.t(
          'Send the header from all producers, or set spring.json.value.default.type in the Spring consumers.',
        ),
      };
    const { type: side, kind, otherKind, otherClientId } = evidence;
    const format = describePayloads({ side, kind }, l10n);
    const otherFormat = describePayloads({ side, kind: otherKind }, l10n);
    const summary =
      otherClientId === undefined
        ? l10n.t('Topic {0} has {1} and also {2}.', topic, otherFormat, format)
        : l10n.t(
            'Topic {0} has {1} from client {2}, and also {3}.',
            topic,
            otherFormat,
            otherClientId,
            format,
          );
    return {
      label: l10n.t('mixed formats'),
      message: `${summary} ${example}`,
      fix: describeSerializerFix(side, subject, l10n),
    };
  },
};
