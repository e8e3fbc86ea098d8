import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { getClientFamily } from '../../../../src/cluster/diagnosis/clientFamily.ts';
import type { Rule } from '../../../../src/cluster/diagnosis/rule.ts';
import { neverCommits } from '../../../../src/cluster/diagnosis/rules/neverCommits.ts';
import { pollTimeout } from '../../../../src/cluster/diagnosis/rules/pollTimeout.ts';
import { rejectedRequests } from '../../../../src/cluster/diagnosis/rules/rejectedRequests.ts';
import { skippedMessages } from '../../../../src/cluster/diagnosis/rules/skippedMessages.ts';

describe('the terms of a fix', () => {
  function listFixes(clientId: string, softwareName: string): string {
    const subject = { role: 'consumer', clientId, family: getClientFamily(clientId, softwareName) } as const;
    const getFix = <Evidence>(rule: Rule<Evidence>, evidence: Evidence) =>
      rule.explain({ key: '', subject, evidence }, englishLocalizer).fix;
    return [
      getFix(skippedMessages, { skippedCount: 1 }),
      getFix(neverCommits, { restartOffset: 0 }),
      getFix(pollTimeout, { count: 2, cause: 'pollInterval' }),
      getFix(rejectedRequests, { api: 'JoinGroup', error: 'INVALID_SESSION_TIMEOUT', count: 3 }),
    ].join(' ');
  }

  const python = /auto_offset_reset.*enable_auto_commit.*max_poll_interval_ms.*session_timeout_ms/;
  const cases = [
    ['shop', 'kafka-python', python],
    ['aiokafka-0.15.0', '', python],
    ['faust-0.15.3', '', /consumer_auto_offset_reset.*broker_max_poll_interval.*broker_session_timeout/],
    [
      'nestjs-consumer-server',
      '',
      /subscribe\.fromBeginning.*run\.autoCommit.*getHeartbeat.*consumer\.sessionTimeout/,
    ],
    ['shop', 'platformatic-kafka', /fallbackMode.*autocommit.*event loop.*Set sessionTimeout/],
    [
      'kgo',
      'kgo',
      /ConsumeStartOffset.*CommitRecords\(\) after.*RebalanceTimeout.*Set kgo\.SessionTimeout to/,
    ],
    ['sarama', '', /OffsetOldest.*MarkMessage.*Rebalance\.Timeout.*Session\.Timeout/],
    [
      'shop (github.com/segmentio/kafka-go)',
      '',
      /FirstOffset.*CommitMessages.*RebalanceTimeout.*Set SessionTimeout/,
    ],
    [
      'shop',
      'kgo',
      /CommitRecords\(\) \(franz-go\) \/ MarkMessage\(\) \(sarama\) \/ CommitMessages\(\) \(kafka-go\)/,
    ],
  ] as const;
  for (const [clientId, softwareName, expected] of cases) {
    it(`are those of the library for the client ${clientId} with the name "${softwareName}"`, () =>
      assert.match(listFixes(clientId, softwareName), expected));
  }
});
