/** Tests the stored marks of Send back. */
import assert from 'node:assert/strict';
import type { ClusterInfo } from '../../../../../src/client/model.ts';
import { SentMarks } from '../../../../../src/views/dashboard/publish/sentMarks.ts';
import { ScriptedHost } from '../host/scriptedHost.ts';

const topic = 'pots-dlt';
const createCluster = (id: string) =>
  ({ clusterId: 'c', topics: [{ name: topic, id }] }) as unknown as ClusterInfo;
const cluster = createCluster('first');
const at = (offset: number, timestamp = 100) => ({ topic, partition: 0, offset, timestamp });

describe('the marks of Send back', () => {
  it('do not apply to other messages at the same offsets', () => {
    const marks = new SentMarks(new ScriptedHost().state);
    marks.set(cluster, [at(0), at(1)], 'sent');
    assert.equal(marks.createCheck(createCluster('recreated'))(at(0)), undefined);
    marks.set(cluster, [at(0, 200)], 'sent');
    assert.deepEqual([at(0, 200), at(1, 200), at(1), at(2)].map(marks.createCheck(cluster)), [
      'sent',
      undefined,
      'sent',
      undefined,
    ]);
  });

  it('are small for a long range, and limited for scattered offsets', () => {
    const host = new ScriptedHost();
    const marks = new SentMarks(host.state);
    const measure = () => JSON.stringify([...host.stored]).length;
    marks.set(
      cluster,
      Array.from({ length: 50_000 }, (_, index) => at(index)),
      'sent',
    );
    assert.ok(measure() < 200);
    marks.set(
      cluster,
      Array.from({ length: 30_000 }, (_, index) => at(100_000 + 2 * index)),
      'sent',
    );
    assert.ok(measure() < 600_000);
    assert.equal(marks.createCheck(cluster)(at(159_998)), 'sent');
  });

  it('are removed from the oldest partition when a newer one uses up the limit', () => {
    const marks = new SentMarks(new ScriptedHost().state);
    const oldest = { ...at(0), partition: 1 };
    marks.set(cluster, [oldest], 'sent');
    marks.set(
      cluster,
      Array.from({ length: 10_000 }, (_, index) => at(2 * index)),
      'sent',
    );
    assert.deepEqual([oldest, at(0)].map(marks.createCheck(cluster)), [undefined, 'sent']);
  });
});
