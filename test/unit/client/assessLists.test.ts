/** Tests the evidence from which the completeness of the topic and group lists is derived. */
import assert from 'node:assert/strict';
import { assessLists, assessPermissions } from '../../../src/client/assessLists.ts';

const broker = { id: 1, host: '127.0.0.1', port: 1, rack: undefined };
const cluster = { clusterId: 'a', controllerId: 1, brokers: [broker], topics: [] };
const failedGroup = (name: string) => ({ failure: { name, message: '', retriable: false } });

describe('assessLists', () => {
  for (const [title, change, described, topics, groups] of [
    ['nothing is denied', {}, [{}], 'complete', 'complete'],
    [
      'the cluster is denied',
      { controllerId: -1, isControllerAccessDenied: true },
      [],
      'filtered',
      'filtered',
    ],
    ['a group is denied', {}, [failedGroup('GROUP_AUTHORIZATION_FAILED')], 'filtered', 'filtered'],
    ['the cluster has no quorum', { hasQuorum: false }, [], 'unavailable', 'unavailable'],
    ['the controller lookup has no result', { controllerId: -1 }, [], 'unavailable', 'unavailable'],
    [
      'a broker is unreachable',
      { brokers: [{ ...broker, unreachable: true }] },
      [],
      'complete',
      'unavailable',
    ],
    ['a group has not been read', {}, [failedGroup('NOT_READ')], 'complete', 'unavailable'],
  ] as const) {
    it(`reports ${topics} topics and ${groups} groups if ${title}`, () => {
      const completeness = assessPermissions({ ...cluster, ...change });
      assert.deepEqual(assessLists({ ...cluster, ...change, completeness }, {}, described), {
        topics,
        groups,
      });
    });
  }
});
