/** Decides which matches of a trace are steps, when several entities can share the traced value. */
import type { TraceGap, TraceStep } from './traceValue.ts';
import type { Relation } from './valueMatcher.ts';

export interface TraceMatch extends Pick<TraceStep, 'record' | 'matchedIn'> {
  readonly relation: Relation;
}

/** Per topic and relation. The events of customer 13 must not use up the limit of a trace of order 13. */
const maxUncertainMatches = 100;

export class MatchRelations {
  readonly #countsByTopic = new Map<string, { possible: number; possibleKey: number; other: number }>();
  /** The origin's messages can contradict the name of their topic, as if `orders` is keyed by customer. */
  #isEntityWrong = false;

  /** The possibly unrelated steps that `add` has rejected. */
  get gaps(): readonly TraceGap[] {
    const countExcess = (count: number): number => Math.max(0, count - maxUncertainMatches);
    return [...this.#countsByTopic].flatMap(
      ([topic, { possible, possibleKey, other }]): readonly TraceGap[] => {
        const messages = countExcess(possible + possibleKey) + (this.#isEntityWrong ? countExcess(other) : 0);
        return messages > 0 ? [{ topic, reason: 'tooManyUnrelated', messages }] : [];
      },
    );
  }

  /** Counts a match, and returns false if its topic has too many uncertain ones. */
  add(topic: string, relation: Relation): boolean {
    if (relation === 'contradicting') this.#isEntityWrong = true;
    if (relation !== 'possible' && relation !== 'possibleKey' && relation !== 'other') return true;
    const counts = this.#countsByTopic.get(topic) ?? { possible: 0, possibleKey: 0, other: 0 };
    this.#countsByTopic.set(topic, counts);
    counts[relation] += 1;
    return counts[relation] <= maxUncertainMatches;
  }

  /** Omits the matches of another entity. Matches of the key get the places that fields leave free. */
  toSteps(matches: readonly TraceMatch[]): readonly TraceStep[] {
    const counts = new Map([...this.#countsByTopic].map(([topic, { possible }]) => [topic, possible]));
    const takePlace = (topic: string): boolean => {
      const count = counts.get(topic) ?? 0;
      counts.set(topic, count + 1);
      return count < maxUncertainMatches;
    };
    return matches
      .filter(({ record, relation }) => relation !== 'possibleKey' || takePlace(record.topic))
      .filter(({ relation }) => relation !== 'other' || this.#isEntityWrong)
      .map(({ record, matchedIn, relation }) => ({
        record,
        matchedIn,
        isPossiblyUnrelated: !this.#isCertain(relation),
      }));
  }

  #isCertain(relation: Relation): boolean {
    if (relation === 'named') return !this.#isEntityWrong;
    return relation === 'same' || relation === 'contradicting';
  }
}
