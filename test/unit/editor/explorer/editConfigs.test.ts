/** Tests that the list of configs confirms a change that can delete messages. */
import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { brokerConfigOwner, topicConfigOwner } from '../../../../src/views/sidebar/configOwner.ts';
import { resetUser, user, window, withStubs } from '../fakeVscode.ts';

const { editConfigs } = await import('../../../../src/editor/explorer/editConfigs.ts');

const topicConfig = { name: 'retention.ms', value: '600000', source: 'default', synonyms: [] };
const brokerConfig = {
  name: 'log.retention.ms',
  source: 'default',
  synonyms: [{ name: 'log.retention.hours', value: '1', source: 'static-broker' }],
};

/**
 * Selects the config once, enters the value, and returns the number of applied changes.
 * @param value undefined resets the config
 */
async function edit(entry: object, source: string, value: string | undefined): Promise<number> {
  const selections: object[] = [{ value: entry }];
  if (value === undefined) selections.push({ value: { value: true } });
  const createQuickPick = () =>
    withStubs({
      value: '',
      busy: false,
      items: [],
      selectedItems: selections.splice(0, 1),
      onDidAccept: queueMicrotask,
      onDidHide(listener: () => void): void {
        if (!this.busy) queueMicrotask(listener);
      },
    });
  // A second mock of the method would later restore the first one.
  mock.reset();
  mock.method(window, 'createQuickPick', createQuickPick);
  user.types = value;
  const alter = mock.fn(async (_name: unknown, _change: unknown, _options: { validateOnly: boolean }) => {});
  const read = async ([name]: readonly unknown[]) => ({ values: new Map([[name, [entry]]]) });
  const admin = {
    describeTopicConfigs: read,
    describeBrokerConfigs: read,
    alterTopicConfigs: alter,
    alterBrokerConfigs: alter,
  };
  const owner = source === 'dynamic-topic' ? topicConfigOwner('orders') : brokerConfigOwner(1);
  await editConfigs({ admin } as never, owner, 'Configs', englishLocalizer as never);
  return alter.mock.calls.filter(({ arguments: [, , options] }) => !options.validateOnly).length;
}

describe('editConfigs', () => {
  beforeEach(resetUser);
  afterEach(() => mock.reset());

  for (const [entry, source] of [
    [topicConfig, 'dynamic-topic'],
    [brokerConfig, 'dynamic-broker'],
  ] as const) {
    it(`raises ${entry.name} without a prompt, and lowers it only after confirmation`, async () => {
      assert.equal(await edit(entry, source, '7200000'), 1);
      assert.deepEqual(user.messages, [`status: Changed ${entry.name}.`]);
      assert.equal(await edit(entry, source, '6'), 0);
      user.selects = 'Apply Anyway';
      assert.equal(await edit(entry, source, '6'), 1);
    });
  }

  it('explains the warning of a reset whose default is unknown', async () => {
    const entry = { ...topicConfig, source: 'dynamic-topic', synonymsError: new Error('The reason.') };
    const { showWarningMessage } = window;
    const showWarning = mock.fn(async (_message: string, _options: { detail?: string }) => undefined);
    Object.assign(window, { showWarningMessage: showWarning });
    try {
      assert.equal(await edit(entry, 'dynamic-topic', undefined), 0);
    } finally {
      Object.assign(window, { showWarningMessage });
    }
    assert.match(showWarning.mock.calls[0]?.arguments[1].detail ?? '', /is unknown.*The reason\./);
  });
});
