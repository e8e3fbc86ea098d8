/**
 * Defines the order of evidence for owners and arrows: the user's correction, live traffic, remembered
 * traffic, known code, and then inference. The workspace model has already applied corrections to the code.
 */
import type { ServiceLocation } from '../../analysis/workspace/model/topicMap.ts';
import type { CodeService } from './codeIndex.ts';
import type { FlowEdge } from './flowGraph.ts';
import { type Owner, toOwner } from './owner.ts';

/** The owners that the kinds of evidence suggest for one group or client. */
interface OwnerEvidence {
  readonly assigned: CodeService | undefined;
  readonly connector: Owner | undefined;
  readonly process: CodeService | undefined;
  readonly remembered: CodeService | undefined;
  readonly declared: Owner | undefined;
  /** The owner of the consumers that share the publisher's process or client ID. */
  readonly sibling?: Owner | undefined;
  readonly similar: Owner | undefined;
}

/** Only a group or client without any of this evidence is inferred from its topics. */
export function selectOwner({
  assigned,
  connector,
  process,
  remembered,
  declared,
  sibling,
  similar,
}: OwnerEvidence): Owner | undefined {
  if (assigned !== undefined) return toOwner(assigned, 'assigned');
  if (connector !== undefined) return connector;
  if (process !== undefined) return toOwner(process, 'process');
  const isDeclared = declared?.match === 'declaredId' && declared.service === remembered;
  if (remembered !== undefined && !isDeclared) return toOwner(remembered, 'remembered');
  return declared ?? sibling ?? similar;
}

interface EdgeEvidence {
  readonly isDenied: boolean;
  readonly lastSeenAt: number | undefined;
  /** Empty for an edge that a framework implies, such as a reply. */
  readonly uses: readonly ServiceLocation[];
}

/** Returns undefined for a denied edge. `markUnsubscribedEdges` can still contradict an unseen edge. */
export function selectEdge(
  edge: FlowEdge,
  { isDenied, lastSeenAt, uses }: EdgeEvidence,
): FlowEdge | undefined {
  if (isDenied) return undefined;
  if (edge.isSeen) return edge;
  if (lastSeenAt !== undefined) return { ...edge, lastSeenAt };
  const isKnown = uses.length === 0 || uses.some(({ isServiceInferred }) => !isServiceInferred);
  return isKnown ? edge : { ...edge, isInferred: true };
}
