import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import {
  describeGroupEvent,
  layOutFlags,
  summarizeGroupEvent,
} from '../../../../webview/groups/chartFlags.ts';
import { sampleGroupTopicSnapshot } from '../fixtures/sampleData.ts';

const text = '14:07:31 practice-1 joined';
const labelsAt = (...fractions: readonly number[]) =>
  fractions.map((fraction) => ({ fraction, text, title: `at ${fraction}` }));
const slots = (labels: Parameters<typeof layOutFlags>[0], width = 800) =>
  layOutFlags(labels, width, 3).map((flag) => flag.slot && `${flag.slot.side} ${flag.slot.row}`);

describe('layOutFlags', () => {
  it('places a flag to the right of its line, or to the left near the edge', () => {
    assert.deepEqual(slots(labelsAt(0.1)), ['right 0']);
    assert.deepEqual(slots(labelsAt(0.95)), ['left 0']);
  });

  it('moves earlier flags to the other side, and then to the next row', () => {
    assert.deepEqual(slots(labelsAt(0.4, 0.45)), ['left 0', 'right 0']);
    assert.deepEqual(slots(labelsAt(0.4, 0.42, 0.44)), ['right 1', 'left 0', 'right 0']);
  });

  it('hides the label but keeps the line if no row is free', () => {
    const flags = layOutFlags(
      labelsAt(...Array.from({ length: 9 }, (_, index) => 0.4 + index * 0.02)),
      800,
      3,
    );
    assert.equal(flags.length, 9);
    assert.equal(flags.filter((flag) => flag.slot === undefined).length, 3);
    assert.ok(flags.every((flag) => flag.title !== ''));
  });

  it('merges nearby flags into one with a count and a combined title', () => {
    const [flag, ...others] = layOutFlags(labelsAt(0.5, 0.505, 0.51), 800, 3);
    assert.deepEqual(others, []);
    assert.equal(flag?.more, 2);
    assert.equal(flag?.title, 'at 0.5\nat 0.505\nat 0.51');
  });

  it('accounts for wide characters', () => {
    const korean = labelsAt(0.3, 0.45).map((label) => ({ ...label, text: '14:07:31 연습 들어' }));
    const latin = labelsAt(0.3, 0.45).map((label) => ({ ...label, text: '14:07:31 ab cd' }));
    assert.deepEqual(slots(latin, 760), ['right 0', 'right 0']);
    assert.deepEqual(slots(korean, 760), ['left 0', 'right 0']);
  });

  it('never overlaps flags and represents every event', async () => {
    const fractions = fc.array(fc.double({ min: 0, max: 1, noNaN: true }), { maxLength: 40, size: 'max' });
    await fc.assert(
      fc.property(fractions, fc.integer({ min: 300, max: 2_000 }), (generated, width) => {
        const flags = layOutFlags(
          labelsAt(...generated.toSorted((fraction, other) => fraction - other)),
          width,
          2,
        );
        assert.equal(
          flags.reduce((sum, flag) => sum + 1 + flag.more, 0),
          generated.length,
        );
        const boxes = flags.flatMap(({ fraction, slot, more }) => {
          const length = Math.min(text.length * 6.6 + 8, width * 0.45) + (more > 0 ? 24 : 0);
          const from = slot?.side === 'left' ? fraction * width - length : fraction * width;
          return slot === undefined ? [] : [{ row: slot.row, from, to: from + length }];
        });
        for (const [index, box] of boxes.entries()) {
          const overlapping = boxes
            .slice(index + 1)
            .filter(
              (other) => other.row === box.row && other.from < box.to - 0.01 && box.from < other.to - 0.01,
            );
          assert.deepEqual(overlapping, []);
        }
      }),
    );
  });
});

describe('flag labels', () => {
  it('describes a broker fault, and a rebalance with its generation and reason', () => {
    const [kill, rebalance] = sampleGroupTopicSnapshot().events;
    assert.ok(kill !== undefined && rebalance !== undefined);
    assert.equal(summarizeGroupEvent(kill), 'Broker 1 killed');
    assert.equal(summarizeGroupEvent(rebalance), '2 consumers joined');
    assert.equal(
      describeGroupEvent(rebalance),
      'partitions reassigned for generation 14: practice-4-id joined; joined: practice-4, practice-5',
    );
  });

  it('names a program once', () => {
    const names = ['audit', 'billing', 'billing'];
    const reason = { type: 'memberLeft', memberIds: names, clientReason: null } as const;
    assert.equal(summarizeGroupEvent({ at: 0, kind: 'joined', names }), 'audit, billing ×2 joined');
    assert.equal(
      describeGroupEvent({ at: 0, kind: 'rebalance', from: 1, to: null, reason, joined: [], left: names }),
      'rebalancing, generation 1: audit, billing ×2 left; left: audit, billing ×2',
    );
  });

  it('names a member that timed out, and omits the next generation until it exists', () => {
    const timedOut = {
      at: 0,
      kind: 'rebalance',
      from: 3,
      to: null,
      reason: { type: 'sessionTimeout', memberId: 'app-3f0b7c52-8c1d-4c5e-9a57-0f6b2b9d1e11' },
      joined: [],
      left: ['app'],
    } as const;
    assert.equal(
      describeGroupEvent(timedOut),
      'rebalancing, generation 3: app sent no heartbeat within its session timeout; left: app',
    );
    assert.equal(summarizeGroupEvent({ at: 0, kind: 'left', names: ['a', 'b'] }), 'a, b left');
  });
});
