/** Tests the offer to create a topic after its name was changed in the code. */
import assert from 'node:assert/strict';
import type { KnownTopics } from '../../../../src/editor/naming/knownTopics.ts';
import { commands, type Disposable, resetUser, user } from '../fakeVscode.ts';

const { offerNewTopic } = await import('../../../../src/editor/naming/offerNewTopic.ts');

describe('offerNewTopic', () => {
  let requests: unknown[][];
  let command: Disposable;

  beforeEach(() => {
    resetUser();
    user.selects = 'Create Topic…';
    requests = [];
    command = commands.registerCommand('eddy.topic.create', (...args) => requests.push(args));
  });

  afterEach(() => {
    command.dispose();
    resetUser();
  });

  /** The cluster has the topic `old`, and also `namesAfterPrompt` once the prompt was shown. */
  function createTopics(namesAfterPrompt: readonly string[]): KnownTopics {
    let names: readonly string[] = [];
    const topics = {
      async refresh(): Promise<void> {
        names = user.messages.length === 0 ? ['old'] : ['old', ...namesAfterPrompt];
      },
      topic: (name: string) => (names.includes(name) ? { partitions: [0, 1] } : undefined),
    };
    return topics as unknown as KnownTopics;
  }

  it('opens Create Topic with the partition count of the old topic', async () => {
    await offerNewTopic(createTopics([]), 'old', 'new');
    assert.deepEqual(requests, [['new', 2]]);
  });

  it('skips Create Topic if a client has created the topic during the prompt', async () => {
    await offerNewTopic(createTopics(['new']), 'old', 'new');
    assert.deepEqual(requests, []);
  });
});
