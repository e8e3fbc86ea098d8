/**
 * Finds the IDs of a message. An ID is a set of places that are equal in all recent messages. It is new in
 * each message, or it refers to something that must exist. `idTable.test.ts` scores these rules.
 */

import type { MessageText } from '../../kafkaFile/variables/scope.ts';
import { endsWithUuid } from './createId.ts';
import {
  getActionText,
  hasLaterAction,
  type NamedPlace,
  namePlaces,
  namesOnlyEntity,
  placeKinds,
  reportsCreation,
} from './idNames.ts';
import { listPlaces, type Place, type PlaceChange, toPlaceKey } from './places.ts';

export interface MessageId {
  readonly places: readonly Place[];
  readonly isNew: boolean;
  /** True if the ID is copied only because there are too few messages to decide. */
  readonly isUndecided?: boolean;
}

/** The places of one message that can contain an ID, by `toPlaceKey`. */
export type IdCandidates = ReadonlyMap<string, Place>;

export interface IdEvidence {
  readonly topic: string;
  readonly typeName?: string | undefined;
  /** The application's recent messages of this type. */
  readonly peers: readonly IdCandidates[];
  /** The recent messages of all types, newest first. */
  readonly all: readonly IdCandidates[];
}

/** An outbox can send a message twice, which is no evidence of a reference. */
const maxDuplicateRatio = 0.1;
/** The limits of the fields that can be IDs: their number, and the length of a name or value. */
export const maxCandidates = 500;
export const maxTextLength = 200;
/** In fewer messages, a reference has had no chance to repeat. */
const minMessagesToRepeat = 3;

/** Omits an array whose items differ. */
export function listIdCandidates(message: MessageText): IdCandidates {
  const places = new Map<string, Place>();
  for (const { field, name, id } of listPlaces(message)) {
    const placeKey = toPlaceKey({ field, name });
    const isUniform = (places.get(placeKey)?.id ?? id) === id;
    places.set(placeKey, { field, name, id: isUniform ? id : '' });
  }
  const isCandidate = ({ name, id }: Place): boolean =>
    Math.max(name.length, id.length) <= maxTextLength && !/^(?:|null|true|false|-?\d+\.\d+)$|\{\{/.test(id);
  return new Map([...places].filter(([, place]) => isCandidate(place)).slice(0, maxCandidates));
}

export function findIds(candidates: readonly Place[], evidence: IdEvidence): readonly MessageId[] {
  const titles = `${evidence.topic} ${evidence.typeName ?? ''}`;
  const places = namePlaces(candidates, titles);
  const { peers } = evidence;
  const countValues = (place: Place): number => new Set(listRecentValues([place], peers)).size;
  const leaders = places
    .filter(({ kind, name }) => kind !== 'data' && !name.includes('[]'))
    .sort(
      (left, right) =>
        Number(left.field === 'key') - Number(right.field === 'key') ||
        placeKinds.indexOf(left.kind) - placeKinds.indexOf(right.kind) ||
        countValues(right) - countValues(left) ||
        left.id.length - right.id.length,
    );
  const key = places.find(({ field }) => field === 'key');
  const keyData = places.find(({ kind, id }) => kind === 'data' && id === key?.id);
  const leaderByPlace = new Map<NamedPlace, NamedPlace>();
  for (const leader of leaders) {
    if (leaderByPlace.has(leader)) continue;
    const free = places.filter((place) => !leaderByPlace.has(place));
    const members = free.filter(
      (place) => place === leader || repeatsId(place, leader, peers, place.id === keyData?.id),
    );
    // The key `user-7` belongs to an equal `userId`, although it also contains the order 7.
    const otherIds = free
      .filter((place) => place.kind !== 'data' && !members.includes(place))
      .map(({ id }) => id);
    for (const place of members)
      if (place.id === leader.id || !otherIds.includes(place.id)) leaderByPlace.set(place, leader);
  }
  const listMembers = (leader: NamedPlace) => places.filter((place) => leaderByPlace.get(place) === leader);
  const found = [...new Set(places.flatMap((place) => leaderByPlace.get(place) ?? []))];
  // An envelope can repeat the topic's name as its type.
  const actions = [evidence.topic, evidence.typeName ?? ''].map(getActionText).join(' ');
  const unique = found.filter((leader) => isNewByDefault(leader, listMembers(leader), evidence, actions));
  const renewed = unique.filter((leader) => !lacksEvidence(leader, listMembers(leader), evidence, actions));
  // A new order starts a new saga. A reply that only gets a new event ID belongs to the existing one.
  // Without any other new ID, only the saga distinguishes the message from a duplicate.
  const startsProcess = renewed.length === 0 || renewed.some(({ kind }) => kind !== 'message');
  return found.map((leader) => ({
    places: listMembers(leader).map(({ field, name, id }) => ({ field, name, id })),
    isUndecided: unique.includes(leader) && !renewed.includes(leader),
    isNew:
      renewed.includes(leader) ||
      (leader.kind === 'process' && startsProcess && !hasRepeats(listRecentValues([leader], peers))),
  }));
}

/** Returns the places that contain nothing but the ID. Others can have more text, as in the key `order-7`. */
export function listBarePlaces<Placed extends Place>(places: readonly Placed[]): readonly Placed[] {
  const minLength = Math.min(...places.map(({ id }) => id.length));
  return places.filter(({ id }) => id.length === minLength);
}

export function getIdValue(places: readonly Place[]): string {
  return listBarePlaces(places)[0]?.id ?? '';
}

export function listRecentValues(
  places: readonly Place[],
  messages: readonly IdCandidates[],
): readonly string[] {
  const placeKeys = listBarePlaces(places).map(toPlaceKey);
  return messages.flatMap((message) => placeKeys.flatMap((placeKey) => message.get(placeKey)?.id ?? []));
}

/** Returns the changes that give all places of an ID the same new value. */
export function changeId<Placed extends Place>(
  places: readonly Placed[],
  next: string,
): readonly (Placed & PlaceChange)[] {
  const value = getIdValue(places);
  return places.map((place) => {
    const [, before = '', padding = '', after = ''] = matchId(place.id, value) ?? [];
    const width = padding === '' ? 0 : padding.length + value.length;
    return { ...place, nextId: before + next.padStart(width, '0') + after };
  });
}

function isNewByDefault(
  leader: NamedPlace,
  places: readonly NamedPlace[],
  { peers, all }: IdEvidence,
  actions: string,
): boolean {
  const { kind, subject, field } = leader;
  const values = listRecentValues([leader], peers);
  const repeats = hasRepeats(values);
  // A repeated `eventId` identifies something like a campaign, but a repeated UUID is a duplicate.
  if (kind === 'message') return !repeats || endsWithUuid(leader.id);
  // A key such as a region has no valid variants.
  if (
    field === 'key' &&
    places.some((place) => place.kind === 'data' && place.field === 'value' && place.name !== 'key')
  )
    return false;
  const isOwn =
    kind === 'entity' ||
    places.some((place) => place.kind === 'alias' && (place === leader || place.field !== 'key'));
  // A sample from the code or a schema contains no value that exists.
  if (peers.length === 0) return isOwn || places.some((place) => place.field === 'key');
  // A repeated plain `id` marks the later states of an entity, and the example is its first state.
  if (repeats && (subject !== '' || peers.length < all.length)) return false;
  // A message of another type has introduced the entity.
  const findFirst = (value: string) =>
    all.findLast((message) => message.get(toPlaceKey(leader))?.id === value);
  if (values.flatMap((value) => findFirst(value) ?? []).some((first) => !peers.includes(first))) return false;
  return isOwn && !hasLaterAction(actions, subject);
}

/** With one or two messages, the names must also show that the topic creates the entity. */
function lacksEvidence(
  leader: NamedPlace,
  places: readonly NamedPlace[],
  { topic, peers, all }: IdEvidence,
  actions: string,
): boolean {
  const [newest] = peers;
  if (newest === undefined || all.length >= minMessagesToRepeat) return false;
  const isPlainId = leader.subject === '' || (leader.kind === 'alias' && /\.id$/i.test(leader.name));
  if (leader.kind === 'message' || isPlainId) return false;
  if (places.every(({ field }) => field === 'key') || namesOnlyEntity(topic, leader)) return false;
  // While all messages have the same type, `typeName` can be the class of their envelope.
  const types = [...newest.values()].filter(({ name }) => /(?:^|(?:event|message)[_-]?)type$/i.test(name));
  return !reportsCreation([actions, ...types.map(({ id }) => getActionText(id))].join(' '));
}

function hasRepeats(values: readonly string[]): boolean {
  return values.length - new Set(values).size > values.length * maxDuplicateRatio;
}

/** @param isKeyData true if the key and a data field both have the place's text */
function repeatsId(
  place: NamedPlace,
  leader: NamedPlace,
  peers: readonly IdCandidates[],
  isKeyData: boolean,
): boolean {
  const agrees = (text: string, id: string): boolean =>
    text === id || ((place.kind !== 'data' || isKeyData) && matchId(text, id) !== null);
  if (!agrees(place.id, leader.id)) return false;
  const values = new Set<string>();
  for (const peer of peers) {
    const [text, id] = [place, leader].map((other) => peer.get(toPlaceKey(other))?.id);
    if (text === undefined || id === undefined) continue;
    if (!agrees(text, id)) return false;
    values.add(id);
  }
  if (!mayBeChance(values.size > 0 ? [...values] : [leader.id])) return true;
  // The region `us-east-1` contains the ID 1 by chance.
  if (isKeyData && place.id !== leader.id) return values.size > 1;
  // A field such as `quantity` can count along with an ID, but the key and the headers repeat one.
  if (place.kind === 'data') return values.size > 1 && (leader.field === 'key' || place.field === 'headers');
  if (place.kind === 'alias' || place.subject === leader.subject) return true;
  return place.kind === leader.kind && [place.subject, leader.subject].includes('');
}

/** Two counters can run in step, as in a test in which user N places order N. */
function mayBeChance(values: readonly string[]): boolean {
  // A round number can be an amount.
  if (!values.every((value) => /^\d{1,6}0*$/.test(value))) return false;
  const numbers = values.map(Number);
  return Math.max(...numbers) - Math.min(...numbers) < 2 * numbers.length;
}

/** Finds the ID `7` in `order-7` or `ORD007`, but not in `order-17`. Captures the text around it. */
function matchId(text: string, id: string): RegExpExecArray | null {
  if (text === id || !text.includes(id)) return null;
  const literal = id.replace(/[^\w]/g, '\\$&');
  return new RegExp(String.raw`^(.*[\W_]|[A-Z]*)(0*)${literal}([\W_].*)?$`).exec(text);
}
