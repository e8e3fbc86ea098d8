import assert from 'node:assert/strict';
import type {
  GroupDiagnosis,
  GroupEvent,
  GroupSnapshot,
} from '../../../../src/dashboard/dashboardProtocol.ts';
import { NumberFormatter } from '../../../../webview/format.ts';
import { describeDiagnosis, describeRemovedMessages } from '../../../../webview/groups/describeDiagnosis.ts';
import { sampleGroupSnapshot, strings } from '../fixtures/sampleData.ts';

const behind = {
  kind: 'fallingBehind',
  partition: 1,
  consumer: 'practice-3',
  consumedPerSecond: 21.2,
  producedPerSecond: 32,
  ownedByConsumer: 1,
  idleConsumers: 2,
} as const;

function format(
  diagnosis: GroupDiagnosis,
  events: readonly GroupEvent[] = [],
  kind: GroupSnapshot['kind'] = 'classic',
): string {
  const { lead, rest } = describeDiagnosis({ diagnosis, events, kind }, strings, new NumberFormatter('en'));
  return `${lead} ${rest}`.trim();
}

describe('describeDiagnosis', () => {
  it('explains growing lag, and that idle consumers cannot help', () => {
    assert.equal(
      format(behind),
      'Partition 1 is falling behind: practice-3 processes 21.2 of the 32.0 messages that arrive per second. ' +
        'Only one consumer of a group can read a partition, so idle consumers cannot help.',
    );
  });

  it('explains what happens to a committed offset beyond the end', () => {
    assert.equal(
      format({ kind: 'beyondEnd', partition: 0, committed: 500, end: 10 }),
      'Partition 0: committed offset 500 is beyond the end, 10. ' +
        'auto.offset.reset determines where its consumers continue.',
    );
  });

  it('does not mention commits for a share group, and notes that consumers can share a partition', () => {
    const text = format(behind, [], 'share');
    assert.match(text, /21\.2 of the 32\.0 .* several can read one partition/);
    const diagnoses: readonly GroupDiagnosis[] = [
      behind,
      { kind: 'neverCommitted' },
      { kind: 'noConsumers', waiting: 0 },
      { kind: 'noConsumers', waiting: 7 },
      { kind: 'stalled', partition: 0, consumer: 'a', waiting: 5 },
      { kind: 'catchingUp', seconds: 3, consumedPerSecond: 5, producedPerSecond: 1 },
      { kind: 'keepingUp', producedPerSecond: 3 },
      { kind: 'idle' },
    ];
    for (const diagnosis of diagnoses) assert.doesNotMatch(format(diagnosis, [], 'share'), /commit|Only one/);
  });

  it('reports messages that were removed before they were read', () => {
    const [first, ...others] = sampleGroupSnapshot().partitions;
    assert.ok(first !== undefined);
    const text = (removed: number) =>
      describeRemovedMessages([{ ...first, removed }, ...others], strings, new NumberFormatter('en'));
    assert.match(text(1_050), /^Messages removed before they were read: 1,050\. auto\.offset\.reset/);
    assert.equal(text(0), '');
  });

  it('explains a killed consumer and a rebalance', () => {
    assert.equal(
      format({ kind: 'killed', consumer: 'practice-1', seconds: 10 }),
      'practice-1 stopped: its partitions are reassigned within 10 s, when its session times out.',
    );
    const reason = { type: 'memberLeft', memberIds: ['practice-2'], clientReason: null } as const;
    const open = { at: 1, kind: 'rebalance', from: 3, to: null, reason, joined: [], left: [] } as const;
    assert.match(format({ kind: 'rebalancing' }, [open]), /^Rebalancing, practice-2 left: partitions are/);
    assert.match(format({ kind: 'rebalancing' }, [{ ...open, to: 4 }]), /^Rebalancing: partitions are/);
  });

  it('suggests a suitable next step', () => {
    assert.match(
      format({ ...behind, ownedByConsumer: 3, idleConsumers: 0 }),
      /practice-3 reads 3 partitions\. Add a consumer/,
    );
    assert.match(format({ ...behind, idleConsumers: 0 }), /Make the consumer faster or add partitions\./);
    assert.equal(
      format({ ...behind, consumer: null }),
      'Partition 1 is falling behind: no consumer is assigned to it.',
    );
  });

  it('rounds the catch-up time so that the text stays stable', () => {
    const catching = { kind: 'catchingUp', consumedPerSecond: 150, producedPerSecond: 0 } as const;
    assert.match(
      format({ ...catching, seconds: 41.7 }),
      /^Catching up in about 40 s: 150 messages per second .* no new messages arrive/,
    );
    assert.match(
      format({ ...catching, seconds: 3.2, producedPerSecond: 20 }),
      /about 3 s: 150 .* and 20\.0 arrive\./,
    );
    assert.match(format({ ...catching, seconds: 0.1 }), /about 1 s/);
  });

  it('returns a distinct sentence for every kind', () => {
    const kinds: readonly GroupDiagnosis[] = [
      { kind: 'unknown' },
      { kind: 'rebalancing' },
      { kind: 'idle' },
      { kind: 'neverCommitted' },
      { kind: 'noConsumers', waiting: 0 },
      { kind: 'noConsumers', waiting: null },
      { kind: 'noConsumers', waiting: 1_204 },
      { kind: 'stalled', partition: 2, consumer: 'c', waiting: 9 },
      { kind: 'waitingForTransaction', partition: 2, transactionalId: 'billing-1', seconds: 40 },
      { kind: 'keepingUp', producedPerSecond: 96 },
      sampleGroupSnapshot().diagnosis,
    ];
    const sentences = kinds.map((diagnosis) => format(diagnosis));
    assert.equal(new Set(sentences).size, kinds.length);
    assert.ok(
      sentences.every((sentence) => sentence.endsWith('.') && !/\{\d\}|undefined|NaN/.test(sentence)),
    );
  });
});
