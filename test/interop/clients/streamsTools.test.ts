/** Tests `kafka-streams-groups.sh`, which inspects and manages the groups of Kafka Streams applications. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { offsetCommitApi } from '../../../src/formats/protocol/messages/offsetCommit.ts';
import { bootstrapServers } from '../../conformance/cluster.ts';
import { StreamsMember, setUpWordCount } from '../../conformance/raw/streamsMember.ts';
import { batchOf, connectLeader, describeTopic, produce } from '../../conformance/raw/topics.ts';
import { cleanUp, eventually } from '../../conformance/support.ts';
import { runJava } from '../javaPrograms.ts';
import { resolveJars } from '../mavenJars.ts';
import { splitLines } from './command.ts';

describe('kafka-streams-groups', function () {
  this.timeout(180_000);
  const clean = cleanUp();
  let classPath = '';

  before(async () => {
    classPath = await resolveJars(join(import.meta.dirname, '../java-tools/pom.xml'));
  });

  const tool = async (...args: readonly string[]): Promise<readonly string[]> => {
    const main = 'org.apache.kafka.tools.streams.StreamsGroupCommand';
    return splitLines(
      await runJava(classPath, main, ['--bootstrap-server', bootstrapServers().join(','), ...args]),
    );
  };

  it('lists, describes and resets a group, and deletes it with its topics', async () => {
    const { groupId, topology, words } = await setUpWordCount(clean);
    const member = await StreamsMember.connect(clean, groupId);
    await member.join(topology);
    await member.waitForTasks(4);
    await produce(await connectLeader(clean, words), words, batchOf(['red', 'green', 'blue']));
    const { connection, memberId, epoch } = member;
    const partitions = [{ partitionIndex: 0, committedOffset: 2, committedMetadata: null }];
    await connection.request(offsetCommitApi, 9, {
      groupId,
      memberId,
      generationIdOrMemberEpoch: epoch,
      topics: [{ name: words.name, topicId: words.id, partitions }],
    });

    // The tools may run longer than the session timeout.
    const heartbeatTimer = setInterval(() => void member.heartbeat(), 5_000);
    clean.defer(async () => clearInterval(heartbeatTimer));
    assert.ok((await tool('--list')).includes(groupId));
    assert.match(findRow(await tool('--describe', '--state', '--group', groupId), groupId), /Stable +1$/);
    assert.match(
      findRow(await tool('--describe', '--members', '--group', groupId), groupId),
      new RegExp(memberId),
    );
    const lastColumn = (lines: readonly string[]) =>
      findRow(lines, `${groupId} +${words.name} +0`).trim().split(/ +/).at(-1);
    assert.equal(lastColumn(await tool('--describe', '--group', groupId)), '1');

    clearInterval(heartbeatTimer);
    await member.heartbeat({ memberEpoch: -1 });
    const reset = ['--reset-offsets', '--group', groupId, '--all-input-topics'];
    await tool(...reset, '--to-earliest', '--delete-all-internal-topics', '--execute');
    assert.equal(lastColumn(await tool(...reset, '--to-current', '--dry-run')), '0');
    const changelog = `${groupId}-counts-changelog`;
    await eventually(`the deletion of ${changelog}`, async () =>
      (await describeTopic(connection, changelog, 2)) === undefined ? true : undefined,
    );
    await tool('--delete', '--group', groupId);
    assert.ok(!(await tool('--list')).includes(groupId));
  });
});

function findRow(lines: readonly string[], start: string): string {
  const row = lines.find((line) => new RegExp(`^${start}`).test(line));
  assert.ok(row !== undefined, `${start} in\n${lines.join('\n')}`);
  return row;
}
