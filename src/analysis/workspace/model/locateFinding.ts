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
 * Returns the best matches without the evidence of traffic. There are several if the code does not show which
 * one is meant, and none if every candidate belongs to another group or client.
 */
export function locateFinding<Reference extends ServiceLocation>(
  selection: ClientSelection,
  { references, assignments }: CodeModel<Reference>,
): readonly Reference[] {
  const { topic } = selection;
  const { kind, id, candidates, declaring, possible } = listCandidates(selection, references);
  if (id === undefined) return topic === undefined ? [] : candidates;
  const assigned = findAssignment(assignments, { kind, id, topic });
  if (assigned !== undefined) return locateInService(selection, assigned.service, references);
  const similar = possible.filter(({ service }) =>
    containsServiceWords(splitIdWords(id), splitIdWords(service)),
  );
  return selectBest([declaring, similar, topic === undefined ? [] : possible]);
}

/** Returns the best matches in the service that owns the group or client. */
export function locateInService<Reference extends ServiceLocation>(
  selection: ClientSelection,
  service: string,
  references: readonly Reference[],
): readonly Reference[] {
  const own = references.filter((reference) => reference.service === service);
  const { candidates, declaring, possible } = listCandidates(selection, own);
  return selectBest([declaring, possible, candidates]);
}

function listCandidates<Reference extends ServiceLocation>(
  { role, topic, groupId, clientId }: ClientSelection,
  references: readonly Reference[],
) {
  const [kind, act, field, id, suffix] =
    role === 'consumer'
      ? (['group', 'reads', 'groupId', groupId, groupSuffix] as const)
      : (['client', 'writes', 'clientId', clientId, clientSuffix] as const);
  const candidates = references.filter((use) => use.act === act && use.name === (topic ?? use.name));
  const declaring = selectBest([
    candidates.filter((use) => getValue(use[field]) === id),
    candidates.filter((use) => getValue(use[field]) === id?.replace(suffix, '')),
  ]);
  // A value from another file is often a setting, which the command line may override.
  const possible = candidates.filter(
    ({ [field]: fact, path }) => fact?.kind !== 'known' || fact.source.path !== path,
  );
  return { kind, id, candidates, declaring, possible };
}

function selectBest<Reference>(matchesByRank: readonly (readonly Reference[])[]): readonly Reference[] {
  return matchesByRank.find((matches) => matches.length > 0) ?? [];
}
