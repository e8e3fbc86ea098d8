/** Selects the uses of a topic whose message types are read, and collects those types. */

import { isTestPath } from '../../base/projectPaths.ts';
import type { CodeLocation, DeclaredPayload, TopicPayloads } from '../../messages/shape/declaredPayload.ts';
import { groupByListener, isSameType } from '../../messages/shape/listeners.ts';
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
  for (const group of [sorted.filter((site) => !isTest(site)), sorted.filter(isTest)]) {
    if (payloads.size > 0) break;
    for (const role of ['reads', 'writes'] as const) {
      const withRole = group.filter((site) => site.role === role);
      unreadCount += Math.max(0, withRole.length - maxUses[role]);
      for (const site of withRole.slice(0, maxUses[role])) {
        for (const payload of await read(site)) {
          const key = JSON.stringify([role, payload.site, payload.typeName, payload.discriminator]);
          if (!payloads.has(key))
            payloads.set(key, { ...payload, use: { path: site.path, line: site.line } });
        }
      }
    }
  }
  const all = [...payloads.values()];
  // A publisher that was not examined could send any type.
  const foreign = unreadCount > 0 ? [] : await findForeignHandlers(topic, all, uses, read);
  return { payloads: all.filter((payload) => !foreign.includes(payload)), useCount: sites.size, unreadCount };
}

/**
 * A listener of several topics has the handlers for all of them. Returns the handlers whose types are
 * published only to its other topics. A handler without a known publisher can belong to any topic.
 */
async function findForeignHandlers(
  topic: string,
  payloads: readonly DeclaredPayload[],
  uses: readonly LocatedUse[],
  read: PayloadReader,
): Promise<readonly DeclaredPayload[]> {
  const isPublished = (handler: DeclaredPayload, others: readonly DeclaredPayload[]): boolean =>
    others.some((other) => other.role === 'writes' && isSameType(handler, other));
  const foreign: DeclaredPayload[] = [];
  for (const handlers of groupByListener(payloads)) {
    const unpublished = handlers.filter((handler) => !isPublished(handler, payloads));
    if (handlers.length === 1 || unpublished.length === 0) continue;
    const elsewhere: DeclaredPayload[] = [];
    for (const other of await findOtherTopics(topic, unpublished, uses, read)) {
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
  return foreign;
}

/** Returns the other topics that lead to one of the handlers. They all belong to one listener. */
async function findOtherTopics(
  topic: string,
  handlers: readonly DeclaredPayload[],
  uses: readonly LocatedUse[],
  read: PayloadReader,
): Promise<ReadonlySet<string>> {
  const isHandler = ({ site }: DeclaredPayload): boolean =>
    handlers.some((handler) => handler.site.path === site.path && handler.site.line === site.line);
  const candidates = uses.filter(
    ({ name, role, path }) => name !== topic && role === 'reads' && path === handlers[0]?.use?.path,
  );
  const topics = new Set<string>();
  for (const { name, path, line } of candidates.slice(0, maxOtherTopics))
    if ((await read({ topic: name, role: 'reads', path, line })).some(isHandler)) topics.add(name);
  return topics;
}
