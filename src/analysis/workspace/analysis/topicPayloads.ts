/** Selects the uses of a topic whose message types are read, and collects those types. */

import { isTestPath } from '../../../base/files/projectPaths.ts';
import { findSimilarName } from '../../../base/text/findSimilarName.ts';
import type {
  CodeLocation,
  DeclaredPayload,
  TopicPayloads,
} from '../../../formats/messages/shape/declaredPayload.ts';
import { groupByListener, isSameType } from '../../../formats/messages/shape/listeners.ts';
import type { TopicSite } from '../../scan/payload/payloadType.ts';
import type { LocatedUse } from './locatedName.ts';

const maxUses = { reads: 12, writes: 12 } as const;
/** The limit on the other topics of one listener whose publishers are examined. */
const maxOtherTopics = 8;

type PayloadReader = (site: TopicSite) => Promise<readonly DeclaredPayload[]>;

/**
 * Returns the payloads of the listeners, and then those of the publishers. Tests often send invalid messages
 * on purpose, so they count only if the production code declares nothing.
 */
export async function collectPayloads(
  topic: string,
  uses: readonly LocatedUse[],
  preferred: CodeLocation | undefined,
  read: PayloadReader,
): Promise<TopicPayloads> {
  const names = [...new Set(uses.map(({ name }) => name))];
  const similarTopic = names.includes(topic) ? undefined : findSimilarName(topic, names)?.name;
  if (similarTopic !== undefined) return { payloads: [], useCount: 0, unreadCount: 0, similarTopic };
  const sites = new Map<string, TopicSite>();
  for (const { name, role, path, line } of uses)
    if (name === topic && role !== undefined)
      sites.set(`${role} ${line} ${path}`, { topic, role, path, line });
  const isPreferred = ({ path }: TopicSite): boolean => path === preferred?.path;
  const distance = (site: TopicSite): number =>
    isPreferred(site) ? Math.abs(site.line - (preferred?.line ?? 0)) : Number.MAX_SAFE_INTEGER;
  const sorted = [...sites.values()].sort((a, b) => distance(a) - distance(b));
  const isTest = (site: TopicSite): boolean => isTestPath(site.path) && !isPreferred(site);
  const payloads = new Map<string, DeclaredPayload>();
  let unreadCount = 0;
  let hasUntypedPublisher = false;
  for (const group of [sorted.filter((site) => !isTest(site)), sorted.filter(isTest)]) {
    if (payloads.size > 0) break;
    for (const role of ['reads', 'writes'] as const) {
      const withRole = group.filter((site) => site.role === role);
      unreadCount += Math.max(0, withRole.length - maxUses[role]);
      for (const site of withRole.slice(0, maxUses[role])) {
        const declared = await read(site);
        if (role === 'writes' && declared.length === 0) hasUntypedPublisher = true;
        for (const payload of declared) {
          const key = JSON.stringify([role, payload.site, payload.typeName, payload.discriminator]);
          if (!payloads.has(key))
            payloads.set(key, { ...payload, use: { path: site.path, line: site.line } });
        }
      }
    }
  }
  const all = [...payloads.values()];
  const { foreign, uncertain } = await findForeignHandlers(topic, all, uses, read);
  const hasUnknownType =
    unreadCount > 0 || hasUntypedPublisher || all.some((payload) => isVaguePublisher(payload, all));
  const kept = all.filter((payload) => payload.role === 'reads' && !foreign.includes(payload));
  // An unknown type could be a foreign one. Those come last, so that they are not the default.
  if (hasUnknownType) kept.push(...foreign);
  const handlers = kept.map((handler) =>
    uncertain.includes(handler) ? { ...handler, isTopicUncertain: true } : handler,
  );
  const publishers = all.filter(({ role }) => role === 'writes');
  return { payloads: [...handlers, ...publishers], useCount: sites.size, unreadCount };
}

/** A published class without a handler can be an envelope or a base class of the handled types. */
function isVaguePublisher(payload: DeclaredPayload, all: readonly DeclaredPayload[]): boolean {
  if (payload.role !== 'writes' || payload.discriminator !== undefined) return false;
  return !all.some((other) => other.role === 'reads' && isSameType(other, payload));
}

/**
 * A listener of several topics has the handlers for all of them. A shared handler is `uncertain` if its type
 * has no known publisher on this topic, and also `foreign` if it has one on another of those topics.
 */
async function findForeignHandlers(
  topic: string,
  payloads: readonly DeclaredPayload[],
  uses: readonly LocatedUse[],
  read: PayloadReader,
): Promise<Record<'foreign' | 'uncertain', readonly DeclaredPayload[]>> {
  const isPublished = (handler: DeclaredPayload, others: readonly DeclaredPayload[]): boolean =>
    others.some((other) => other.role === 'writes' && isSameType(handler, other));
  const foreign: DeclaredPayload[] = [];
  const uncertain: DeclaredPayload[] = [];
  for (const handlers of groupByListener(payloads)) {
    const unpublished = handlers.filter((handler) => !isPublished(handler, payloads));
    // A publisher of a base class seems to send every subclass, so it confirms none of them.
    const specific = payloads.filter(({ use }) => {
      const sent = payloads.filter((other) => other.use?.path === use?.path && other.use?.line === use?.line);
      return !handlers.every((handler) => isPublished(handler, sent));
    });
    const unconfirmed = handlers.filter((handler) => !isPublished(handler, specific));
    if (handlers.length === 1 || unconfirmed.length === 0) continue;
    const elsewhere: DeclaredPayload[] = [];
    for (const [other, shared] of await findOtherTopics(topic, unconfirmed, uses, read)) {
      uncertain.push(...unconfirmed.filter((handler) => shared.some((same) => isSameType(handler, same))));
      if (unpublished.length === 0) continue;
      const publishers = uses.filter(
        ({ name, role, path }) => name === other && role === 'writes' && !isTestPath(path),
      );
      for (const { path, line } of publishers.slice(0, maxUses.writes))
        elsewhere.push(...(await read({ topic: other, role: 'writes', path, line })));
    }
    const found = unpublished.filter((handler) => isPublished(handler, elsewhere));
    // A retry topic has no types of its own.
    if (found.length < handlers.length) foreign.push(...found);
  }
  return { foreign, uncertain };
}

/** Returns the other topics that lead to the handlers of one listener, with the payloads of each. */
async function findOtherTopics(
  topic: string,
  handlers: readonly DeclaredPayload[],
  uses: readonly LocatedUse[],
  read: PayloadReader,
): Promise<ReadonlyMap<string, readonly DeclaredPayload[]>> {
  const isHandler = ({ site }: DeclaredPayload): boolean =>
    handlers.some((handler) => handler.site.path === site.path && handler.site.line === site.line);
  const candidates = uses.filter(
    ({ name, role, path }) => name !== topic && role === 'reads' && path === handlers[0]?.use?.path,
  );
  const topics = new Map<string, readonly DeclaredPayload[]>();
  for (const { name, path, line } of candidates.slice(0, maxOtherTopics)) {
    const shared = (await read({ topic: name, role: 'reads', path, line })).filter(isHandler);
    if (shared.length > 0) topics.set(name, shared);
  }
  return topics;
}
