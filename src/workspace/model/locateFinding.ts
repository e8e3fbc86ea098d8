/** Finds the listener or publisher that a finding concerns, by its topic and its group ID or client ID. */

import { type Assignment, findAssignment } from './assignment.ts';
import { getValue } from './fact.ts';
import { containsServiceWords, splitIdWords } from './idWords.ts';
import type { ServiceLocation } from './topicMap.ts';

export interface CodeReference extends ServiceLocation {
  /** The absolute path of the file. */
  readonly file: string;
  /** The path relative to the service's folder. */
  readonly pathInService: string;
}

/** The part of the workspace model that locates a client. */
export interface CodeModel<Reference = CodeReference> {
  readonly references: readonly Reference[];
  readonly assignments: readonly Assignment[];
}

interface ClientSelection {
  readonly role: string;
  readonly topic?: string | undefined;
  readonly groupId?: string | undefined;
  readonly clientId?: string | undefined;
}

/** The suffixes that Spring and NestJS append to a configured ID. */
const groupSuffix = /-(?:server|client|dlt|retry(?:-\d+)?)$/;
const clientSuffix = /-(?:server|client|(?:producer-)?\d+)$/;

/**
 * Returns the best matches. There are several if the code does not show which one is meant, and none if
 * every candidate belongs to another group or client.
 */
export function locateFinding<Reference extends ServiceLocation>(
  { role, topic, groupId, clientId }: ClientSelection,
  { references, assignments }: CodeModel<Reference>,
): readonly Reference[] {
  const [act, field, id, suffix] =
    role === 'consumer'
      ? (['reads', 'groupId', groupId, groupSuffix] as const)
      : (['writes', 'clientId', clientId, clientSuffix] as const);
  let candidates = references.filter((use) => use.act === act && use.name === (topic ?? use.name));
  if (id === undefined) return topic === undefined ? [] : candidates;
  const kind = role === 'consumer' ? 'group' : 'client';
  const assigned = findAssignment(assignments, { kind, id, topic });
  if (assigned !== undefined) candidates = candidates.filter(({ service }) => service === assigned.service);
  // A value from another file is often a setting, which the command line may override.
  const possible = candidates.filter(
    ({ [field]: fact, path }) => fact?.kind !== 'known' || fact.source.path !== path,
  );
  const matchesByRank = [
    candidates.filter((use) => getValue(use[field]) === id),
    candidates.filter((use) => getValue(use[field]) === id.replace(suffix, '')),
    possible.filter(({ service }) => containsServiceWords(splitIdWords(id), splitIdWords(service))),
    topic === undefined ? [] : possible,
  ];
  if (assigned !== undefined) matchesByRank.push(possible, candidates);
  return matchesByRank.find((matches) => matches.length > 0) ?? [];
}
