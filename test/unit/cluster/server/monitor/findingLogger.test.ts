import assert from 'node:assert/strict';
import type { Finding } from '../../../../../src/cluster/diagnosis/rule.ts';
import { FindingLogger } from '../../../../../src/cluster/server/monitor/findingLogger.ts';

const finding: Finding = {
  rule: 'uncompacted-worker-topic',
  severity: 'error',
  since: 0,
  key: 'connect-status',
  subject: { role: 'producer', topic: 'connect-status' },
  evidence: { setting: 'status.storage.topic', cleanupPolicy: 'delete' },
};

describe('FindingLogger', () => {
  it('logs a lasting finding once, and again if it returns', () => {
    const lines: string[] = [];
    const logger = new FindingLogger((line) => lines.push(line));
    logger.update([finding]);
    logger.update([finding]);
    assert.equal(lines.length, 1);
    assert.match(lines[0] ?? '', /^finding uncompacted-worker-topic: Topic connect-status /);
    logger.update([]);
    logger.update([finding]);
    assert.equal(lines.length, 2);
  });
});
