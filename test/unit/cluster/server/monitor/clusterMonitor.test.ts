/** Tests that a defect in a diagnosis rule does not reach the brokers, and when results are reused. */
import assert from 'node:assert/strict';
import { mock } from 'node:test';
import type { ClusterInspector } from '../../../../../src/cluster/broker/clusterInspector.ts';
import { rules } from '../../../../../src/cluster/diagnosis/ruleTable.ts';
import { ClusterMonitor } from '../../../../../src/cluster/server/monitor/clusterMonitor.ts';

describe('ClusterMonitor', () => {
  afterEach(() => mock.restoreAll());

  it('logs an exception in the observer of a rule once, and pauses the diagnosis', () => {
    mock.method(rules[0] ?? assert.fail(), 'createCheck', () => ({
      observe: () => assert.fail('a defect'),
      evaluate: () => [],
    }));
    const logLines: string[] = [];
    const monitor = new ClusterMonitor({
      inspector: {} as ClusterInspector,
      disabledRules: [],
      now: () => 0,
      isDisturbed: () => false,
      log: (line) => logLines.push(line),
    });
    monitor.close();
    monitor.onTopicAutoCreated('orders', 'shop');
    monitor.onTopicAutoCreated('payments', 'shop');
    assert.equal(logLines.length, 1);
    assert.match(logLines[0] ?? '', /^the diagnosis failed: .*a defect/);
    assert.equal(monitor.diagnose().isPaused, true);
  });

  for (const [groupCount, expected] of [
    [10, [2, 4, 6, 8]],
    [1_000, [1, 1, 2, 3]],
  ] as const) {
    it(`reuses an update only while many groups are idle: ${groupCount} groups`, () => {
      const empty = { kind: 'classic', state: 'Empty', members: [], offsets: [] };
      const listGroups = mock.fn(() =>
        Array.from({ length: groupCount }, (_, index) => ({ ...empty, groupId: `g${index}` })),
      );
      const inspector = {
        listGroups,
        listTopics: () => [],
        listOpenTransactions: () => [],
        hashLogPositions: () => 0,
      };
      let now = 0;
      const monitor = new ClusterMonitor({
        inspector: inspector as unknown as ClusterInspector,
        disabledRules: [],
        now: () => now,
        isDisturbed: () => false,
        log: assert.fail,
      });
      monitor.close();
      const pollAt = (at: number): number => {
        now = at;
        monitor.diagnose();
        assert.equal(monitor.groups.readProgress(undefined).length, groupCount);
        return listGroups.mock.callCount();
      };
      const whileIdle = [pollAt(0), pollAt(2_000), pollAt(4_000)];
      monitor.onTopicDeleted('orders');
      assert.deepEqual([...whileIdle, pollAt(4_001)], expected);
    });
  }
});
