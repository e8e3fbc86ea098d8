/** Guesses from names what an ID identifies. `findIds` uses the guess only where the values do not decide. */
import { toSnakeCase } from '../../kafkaFile/fieldTemplates.ts';
import { endsWithUuid } from './createId.ts';
import type { Place } from './places.ts';

/**
 * The kinds of places, in the order in which they claim the places that equal them:
 * - `entity`: the ID of the topic's own entity, such as `orderId` in `orders`.
 * - `reference`: the ID of something else, such as `customerId`.
 * - `alias`: a general name for an entity's ID, such as `aggregateId` or the key.
 * - `process`: the ID of a saga or workflow.
 * - `message`: the ID of the message itself.
 */
export const placeKinds = ['entity', 'reference', 'alias', 'process', 'message', 'data'] as const;

export interface NamedPlace extends Place {
  readonly kind: (typeof placeKinds)[number];
  /** `order` for `orderNo` or `order.id`, and empty for `id`. */
  readonly subject: string | undefined;
}

const messageSubjects =
  /^(?:event|message|msg|command|request|correlation|causation|trace|transaction|idempotency|outbox|meta|metadata|headers?)$/;
const processSubjects = /^(?:saga|workflow|process|orchestration|execution|conversation)(?:instance|run)?$/;
const aliasSubjects = /^(?:aggregate|entity|partition|data|payload|body|after)$/;
const creatingActions = /^(?:created?|register(?:ed)?|placed|posted|uploaded|joined|signup|new)$/;
const pastTense = /(?:ed|paid)$/;
/** The actions that need an existing entity. Any other action, such as `joined`, may create it. */
const laterActions =
  /^(?:paid|used|ship(?:ped)?|cancel(?:l?ed)?|(?:updat|chang|delet|remov|approv|reserv|releas|complet|expir|clos)ed?|(?:deliver|refund|confirm|reject|fail|view)(?:ed)?)$/;

/** @param titles the names of the topic and the message's type */
export function namePlaces(places: readonly Place[], titles: string): readonly NamedPlace[] {
  const title = toSnakeCase(titles)
    .replace(/ies(?![a-z])/g, 'y')
    .replaceAll('_', '');
  const named = places.map((place) => {
    const subject = readSubject(place, title);
    return { ...place, subject, kind: getKind(place, subject) };
  });
  // `customer-orders` contains orders, so the last name counts.
  const findEnd = ({ subject = '', kind, name }: NamedPlace): number => {
    const isCandidate = kind === 'reference' && subject.length > 2 && !name.includes('[]');
    return isCandidate && title.includes(subject) ? title.lastIndexOf(subject) + subject.length : 0;
  };
  const lastEnd = Math.max(1, ...named.map(findEnd));
  // In `account-transfers`, an `accountNo` next to `id` is a reference. In `account-events`, it is not.
  const hasPlainId = named.some(({ field, subject }) => field === 'value' && subject === '');
  const plurals = toSnakeCase(titles).match(/[a-z]{3,}?(?=(?:ie)?s(?![a-z]))/g) ?? [];
  const namesOtherEntity = plurals.some(
    (stem) => title.includes(stem, lastEnd) && !/^(?:event|message)$/.test(stem),
  );
  const isReference = ({ field, name }: Place): boolean =>
    hasPlainId && namesOtherEntity && field === 'value' && !name.includes('.');
  const matches = named.filter((place) => findEnd(place) === lastEnd);
  const entity = matches.some(isReference) ? undefined : matches[0]?.subject;
  // Next to another ID of the entity, a plain `id` belongs to the envelope.
  const isEnvelope = named.some(
    (place) => place.field === 'value' && (place.kind === 'alias' || findEnd(place) > 0),
  );
  return named.map((place) => {
    if (place.subject === '' && place.field === 'value')
      return { ...place, kind: isEnvelope ? 'message' : 'entity' };
    return entity !== undefined && place.subject === entity ? { ...place, kind: 'entity' } : place;
  });
}

/** Returns the part of a topic's name that can contain an action. In the convention, that is one segment. */
export function getActionText(topic: string): string {
  return /\.[^.]+\.(?:event|cmd|command|log)\.([^.]+)\.v\d+$/.exec(topic)?.[1] ?? topic;
}

export function reportsCreation(titles: string): boolean {
  return toSnakeCase(titles)
    .split(/[^a-z]+/)
    .some((word) => creatingActions.test(word));
}

/** Returns true for `order`, `order-events` and `web-orders`, which name no action. */
export function namesOnlyEntity(topic: string, { kind, subject = '' }: NamedPlace): boolean {
  const words = toSnakeCase(topic)
    .split(/[^a-z]+/)
    .filter((word) => !/^(?:events?|topics?|v|)$/.test(word));
  if (words.some((word) => word !== subject && pastTense.test(word))) return false;
  const name = words.join('');
  // A name such as `aggregateId` fits any entity.
  if (kind === 'alias') return words.length === 1;
  const plurals = [`${subject}s`, `${subject}es`, `${subject.slice(0, -1)}ies`];
  return name === subject || plurals.some((plural) => name.endsWith(plural));
}

/** The entity's own name is no action, as in `refund-requested`. */
export function hasLaterAction(titles: string, subject: string | undefined): boolean {
  const words = toSnakeCase(titles).split(/[^a-z]+/);
  // The target of an action exists already, such as the batch in `order-added-to-batch`.
  const [, verb = '', target] = /(\w+) to (\w+)/.exec(words.join(' ')) ?? [];
  if (target === subject && pastTense.test(verb)) return true;
  return words.some((word) => word !== subject && laterActions.test(word));
}

function getKind({ field, name, id }: Place, subject: string | undefined): NamedPlace['kind'] {
  if (field === 'key' && (name === 'key' || subject === '')) return 'alias';
  if (subject === undefined) return field === 'key' || endsWithUuid(id) ? 'reference' : 'data';
  if (subject === '' || messageSubjects.test(subject)) return 'message';
  if (processSubjects.test(subject)) return 'process';
  return aliasSubjects.test(subject) ? 'alias' : 'reference';
}

/** Returns undefined for a name that does not indicate an ID. */
function readSubject({ field, name, id }: Place, title: string): string | undefined {
  // A value object or an Avro union wraps the ID.
  const path = name
    .replace(/\.(?:value|string|long|int)$/, '')
    .split('.')
    .slice(field === 'key' ? 1 : 0);
  const words = toSnakeCase(path.at(-1) ?? '').replace(/^(?:x|ce|kafka|)_/, '');
  if (/^(?:uu|gu)?id$/.test(words)) return toSnakeCase(path.at(-2) ?? '').replaceAll('_', '');
  const [, stem = '', suffix = ''] =
    /^(.+?)(_(?:uuid|guid|id|key|no|number|seq|code|ref)|id)$/.exec(words) ?? [];
  const subject = stem.replaceAll('_', '');
  if (subject === '') return undefined;
  // `orderid` is an ID, but `paid` is not.
  if (suffix === 'id')
    return messageSubjects.test(subject) || (subject.length > 2 && title.includes(subject))
      ? subject
      : undefined;
  // `eventCode` names a type, and `countryCode` has no digits.
  if (suffix === '_code' && messageSubjects.test(subject)) return undefined;
  return suffix.endsWith('id') || /\d/.test(id) ? subject : undefined;
}
