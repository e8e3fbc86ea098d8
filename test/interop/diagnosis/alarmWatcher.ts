/** Collects the warnings and marks that the views would show for a healthy service. */
import assert from 'node:assert/strict';
import { needsAttention } from '../../../src/cluster/diagnosis/progress/needsAttention.ts';
import type { ServiceRun } from './serviceRun.ts';

export class AlarmWatcher {
  /** Labels the warnings. */
  phase = 'start';
  readonly #run: ServiceRun;
  readonly #warnings = new Set<string>();
  readonly #timer = setInterval(() => this.#recordWarnings(), 250);

  constructor(run: ServiceRun) {
    this.#run = run;
  }

  listAlarms(): readonly string[] {
    this.#recordWarnings();
    return [...this.#warnings, ...this.#listFalseMarks()];
  }

  close(): void {
    clearInterval(this.#timer);
  }

  /** Returns the marked deliveries of messages that the service's log does not show several times. */
  #listFalseMarks(): readonly string[] {
    const { server, service, log, endOffsets } = this.#run;
    return endOffsets.flatMap((end, partition) => {
      const spans = [{ start: 0, end }];
      const histories = server.monitor.readHistory([{ topic: 'parcels', partition, spans }]);
      assert.equal(histories.length, end);
      return histories.flatMap(({ deliveries }, offset) => {
        assert.equal(deliveries.length, service.groupIds.length);
        return deliveries.flatMap(({ group, isExceptional, state, repeat }) => {
          const call = `${group} ${partition}@${offset}`;
          const wasRepeated = log.indexOf(call) !== log.lastIndexOf(call);
          return isExceptional && !wasRepeated ? `${call}: ${repeat?.reason ?? state}` : [];
        });
      });
    });
  }

  #recordWarnings(): void {
    const { monitor } = this.#run.server;
    for (const { rule } of monitor.diagnose().findings) this.#warnings.add(`${this.phase}: ${rule}`);
    for (const group of monitor.groups.readProgress(undefined)) {
      for (const { status, fact } of [group, ...group.partitions].filter(needsAttention)) {
        // A missing leader is a correct warning about the cluster.
        if (fact?.type !== 'noLeader')
          this.#warnings.add(`${this.phase}: ${group.groupId} ${status} ${fact?.type}`);
      }
    }
  }
}
