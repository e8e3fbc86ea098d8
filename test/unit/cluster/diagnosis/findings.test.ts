/** Tests how findings are sorted, selected and passed to scripts. */
import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { isApplicationGroup } from '../../../../src/cluster/diagnosis/clusterState.ts';
import { compareFindings } from '../../../../src/cluster/diagnosis/diagnoser.ts';
import { toPlainFinding } from '../../../../src/cluster/diagnosis/plainFinding.ts';
import { describeRelatedFindings } from '../../../../src/cluster/diagnosis/relatedFindings.ts';
import type { Finding, Subject } from '../../../../src/cluster/diagnosis/rule.ts';
import { fakeGroup, fakeMember } from './fakeCluster.ts';

function createFinding(rule: string, subject: Partial<Subject> = {}, rest: Partial<Finding> = {}): Finding {
  return {
    rule,
    key: '',
    severity: 'warning',
    since: 0,
    subject: { role: 'consumer', ...subject },
    evidence: null,
    ...rest,
  };
}

describe('findings', () => {
  it('are sorted by severity, and then by age', () => {
    const findings = [
      createFinding('new', {}, { since: 2 }),
      createFinding('error', {}, { since: 3, severity: 'error' }),
      createFinding('old', {}, { since: 1 }),
    ];
    assert.deepEqual(
      findings.sort(compareFindings).map(({ rule }) => rule),
      ['error', 'old', 'new'],
    );
  });

  it('have only the known parts of their location in a script, also for the rule of a newer version', () => {
    assert.deepEqual(
      toPlainFinding(createFinding('future', { topic: 'orders', partition: 0, family: 'java' })),
      {
        rule: 'future',
        severity: 'warning',
        message: 'The cluster reports a problem of the rule future.',
        fix: 'Update Eddy to see the explanation.',
        topic: 'orders',
        partition: 0,
        evidence: null,
      },
    );
  });

  it('explain a failed test if they are among the first three about its group or topics', () => {
    const findings = [
      createFinding('unrelated', { topic: 'refunds' }, { evidence: {} }),
      createFinding('group', { groupId: 'billing' }),
      createFinding('topic', { topic: 'orders' }),
      createFinding('typo', { topic: 'ordres' }, { evidence: { similarTopic: 'orders' } }),
      createFinding('fourth', { groupId: 'billing' }),
    ];
    const listRules = (scope: { groupId?: string }) =>
      describeRelatedFindings(findings, { ...scope, topics: ['orders'] }, englishLocalizer).map(
        (line) => /^Possible cause \((\w+)\)/.exec(line)?.[1],
      );
    assert.deepEqual(listRules({ groupId: 'billing' }), ['group', 'topic', 'typo']);
    assert.deepEqual(listRules({}), ['topic', 'typo']);
  });

  it("cover every group that is empty, or has a member other than Eddy's own clients", () => {
    const practice = fakeMember('practice-1');
    const groups = [[], [practice, fakeMember('app')], [practice]].map((members) =>
      fakeGroup('billing', members),
    );
    assert.deepEqual(groups.map(isApplicationGroup), [true, true, false]);
  });
});
