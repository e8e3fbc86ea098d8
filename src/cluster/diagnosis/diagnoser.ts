/** Runs a set of rules on one cluster, and turns their problems into findings. */
import type { ClusterState } from './clusterState.ts';
import { type Stall, StallSampler } from './consumers/stalls.ts';
import type { ClientActivity } from './events.ts';
import type { ConsumerState } from './progress/progressModel.ts';
import type { StalledMessage } from './report.ts';
import type { Check, Finding, Rule } from './rule.ts';
import { toStuckEvidence } from './rules/stuckConsumer.ts';

const maxFindingsPerRule = 50;
const maxStalls = 50;

/** The ID stays the same for as long as the problem lasts. */
export function getFindingId({ rule, key }: Pick<Finding, 'rule' | 'key'>): string {
  return `${rule} ${key}`;
}

/** Sorts errors first, then the oldest first. */
export function compareFindings(a: Finding, b: Finding): number {
  return Number(b.severity === 'error') - Number(a.severity === 'error') || a.since - b.since;
}

export class Diagnoser {
  readonly #checks: readonly { readonly rule: Rule; readonly check: Check<unknown> }[];
  readonly #observers: readonly Check<unknown>[];
  readonly #sampler = new StallSampler();
  #findings: readonly Finding[] = [];
  #stalls: readonly StalledMessage[] = [];

  constructor(rules: readonly Rule[]) {
    this.#checks = rules.map((rule) => ({ rule, check: rule.createCheck() }));
    this.#observers = this.#checks.map(({ check }) => check).filter(({ observe }) => observe !== undefined);
  }

  /**
   * The stalled messages of the latest evaluation. One message can block all partitions of its consumer, so
   * the received messages come first, and then those that have waited longest.
   */
  get stalls(): readonly StalledMessage[] {
    return this.#stalls;
  }

  observe(activity: ClientActivity): void {
    for (const check of this.#observers) check.observe?.(activity);
  }

  /** Returns the current findings, worst first. */
  evaluate(state: ClusterState, progress: ConsumerState): readonly Finding[] {
    const consumers = this.#sampler.addStalls(state, progress);
    this.#stalls = consumers.stalls
      .filter(({ isOwned }) => isOwned)
      .sort((a, b) => Number(wasReceived(b)) - Number(wasReceived(a)) || b.durationMs - a.durationMs)
      .slice(0, maxStalls)
      .map((stall) => {
        const { groupId, topic, partition, backlog } = stall;
        const { clientId, family } = stall.client;
        const evidence = toStuckEvidence(stall, { symptom: 'waiting', outlier: backlog.untyped });
        const topicId = state.topics.find(({ name }) => name === topic)?.id ?? '';
        return {
          groupId,
          topic,
          topicId,
          partition,
          offset: backlog.firstOffset,
          clientId,
          family,
          evidence,
        };
      });
    const startTimes = new Map(this.#findings.map((finding) => [getFindingId(finding), finding.since]));
    this.#findings = this.#checks
      .flatMap(({ rule: { id: rule, severity }, check }) =>
        check
          .evaluate(state, consumers)
          .slice(0, maxFindingsPerRule)
          .map((problem) => {
            const since = startTimes.get(getFindingId({ rule, key: problem.key })) ?? state.now;
            return { ...problem, rule, severity, since };
          }),
      )
      .sort(compareFindings);
    return this.#findings;
  }
}

function wasReceived({ readers, backlog }: Stall): boolean {
  return readers.some((reader) => reader.hasReceived(backlog.firstOffset));
}
