/** Selects the uses of a topic whose message types are read, and collects those types. */

import { isTestPath } from '../../base/projectPaths.ts';
import type { CodeLocation, DeclaredPayload, TopicPayloads } from '../../messages/shape/declaredPayload.ts';
import type { TopicSite } from '../../scan/payload/payloadType.ts';
import type { LocatedUse } from './locatedName.ts';

const maxUses = { reads: 12, writes: 4 } as const;

/**
 * Returns the payloads of the listeners, and then those of the publishers. Tests often send invalid messages
 * on purpose, so they count only if the production code declares nothing.
 */
export async function collectPayloads(
  topic: string,
  uses: readonly LocatedUse[],
  preferred: CodeLocation | undefined,
  read: (site: TopicSite) => Promise<readonly DeclaredPayload[]>,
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
          const key = JSON.stringify([role, payload.site, payload.typeName]);
          if (!payloads.has(key))
            payloads.set(key, { ...payload, use: { path: site.path, line: site.line } });
        }
      }
    }
  }
  return { payloads: [...payloads.values()], useCount: sites.size, unreadCount };
}
