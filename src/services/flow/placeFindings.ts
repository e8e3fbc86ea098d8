/** Decides which readings show the findings of the diagnosis. */
import { addTo } from '../../base/collections/multimap.ts';
import type { DerivedTopic } from '../../formats/naming/derivedTopics.ts';
import type { FlowProblem, FlowReading } from './flowGraph.ts';
import type { FlowFinding } from './flowInput.ts';

interface PlacedFindings {
  /** The worst problem of each reading that has one. */
  readonly byReading: ReadonlyMap<FlowReading, FlowProblem>;
  /** The worst problem of each topic, among `others`. */
  readonly byTopic: ReadonlyMap<string, FlowProblem>;
  /** The problems that no reading shows, such as those of publishers, worst first. */
  readonly others: readonly FlowProblem[];
}

/** A finding that names none of its group's topics concerns all of them. */
export function placeFindings(
  findings: readonly FlowFinding[],
  readings: readonly FlowReading[],
  derived: ReadonlyMap<string, DerivedTopic>,
): PlacedFindings {
  const readingsByGroup = new Map<string | undefined, FlowReading[]>();
  for (const reading of readings)
    for (const groupId of [reading.groupId, ...(reading.foldedGroups ?? [])])
      addTo(readingsByGroup, groupId, reading);
  const byReading = new Map<FlowReading, FlowProblem>();
  const byTopic = new Map<string, FlowProblem>();
  const others: FlowProblem[] = [];
  for (const [rank, { subject, label, message }] of findings.entries()) {
    const { groupId, topic, clientId } = subject;
    const problem = { name: groupId ?? topic ?? clientId ?? '', label, message, rank };
    const ofGroup = readingsByGroup.get(groupId);
    if (ofGroup === undefined) {
      others.push(problem);
      if (topic !== undefined && !byTopic.has(topic)) byTopic.set(topic, problem);
      continue;
    }
    const topics = [topic, derived.get(topic ?? '')?.owner];
    const ofTopic = ofGroup.filter(
      (reading) => reading.topic !== undefined && topics.includes(reading.topic),
    );
    for (const reading of ofTopic.length > 0 ? ofTopic : ofGroup)
      if (!byReading.has(reading)) byReading.set(reading, problem);
  }
  return { byReading, byTopic, others };
}
