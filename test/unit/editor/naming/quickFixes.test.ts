/** The quick fixes at a topic name, from the linter and from the findings of the cluster. */
import assert from 'node:assert/strict';
import type { DisplayedFinding } from '../../../../src/services/clusters/live/displayedFinding.ts';
import { commands, resetUser, stub, user, withStubs, workspace } from '../fakeVscode.ts';

const { findingQuickFixes } = await import('../../../../src/editor/findings/findingQuickFixes.ts');
const { Conventions } = await import('../../../../src/editor/naming/conventions.ts');
const { pickIgnoreOption } = await import('../../../../src/editor/naming/ignoreOptions.ts');
const { NamingQuickFixes } = await import('../../../../src/editor/naming/quickFixes.ts');

describe('the quick fixes at a topic name', () => {
  const edit = 'Edit the new name and preview the changes…';
  const ruleFixes = ['Show how to fix this problem', 'Turn off rule for this project'];

  beforeEach(() => {
    resetUser();
    user.settings = { 'eddy.naming.service': 'depot' };
    Object.assign(workspace, { getWorkspaceFolder: () => ({ uri: withStubs({ scheme: 'file' }) }) });
  });
  afterEach(() => {
    resetUser();
    Reflect.deleteProperty(workspace, 'getWorkspaceFolder');
  });

  /** @param similarTopic the topic that the cluster's finding refers to */
  function openName(name: string, similarTopic?: string) {
    const conventions = new Conventions(new Map() as never);
    if (similarTopic !== undefined) conventions.setSimilarTopics(new Map([[name, similarTopic]]));
    const findings = conventions.check(name, []);
    const names = { namesIn: () => [{ name, isVerbatim: true }], check: () => ({ findings }) };
    const sources = { conventions, names, topics: { current: [] } } as never;
    const finding: DisplayedFinding = {
      id: 'a',
      rule: 'unknown-topic',
      severity: 'warning',
      label: '',
      message: '',
      fix: '',
      subject: { role: 'consumer', topic: name },
      similarTopic,
      actions: ['goToCode', 'disableRule'],
    };
    const linterFixes = new NamingQuickFixes(sources).provideCodeActions(stub, stub, stub);
    const clusterFixes = findingQuickFixes(finding, [{ name, findings }], conventions.context(name, []));
    return {
      sources,
      linter: linterFixes.map(({ title }) => title),
      cluster: clusterFixes.map(({ title }) => title),
    };
  }

  it('are the fix, an edit and one entry to ignore the name', () => {
    assert.deepEqual(openName('box-sent').linter, [
      'Rename to depot.box.event.sent.v1 everywhere',
      edit,
      'Ignore box-sent…',
    ]);
  });

  it('do not offer an exemption for a name that Kafka rejects', () => {
    assert.equal(openName('box sent').linter.at(-1), 'Hide box sent as incorrect (not a topic)');
  });

  it('offer the spelling that the traffic shows, once', () => {
    const { linter, cluster } = openName('pallet', 'pallets');
    assert.deepEqual([...linter, ...cluster], ['Use the existing name pallets', edit, 'Ignore pallet…']);
  });

  it('offer that spelling even if the linter is off', () => {
    user.settings = { 'eddy.naming.severity': 'off' };
    assert.deepEqual(openName('palets', 'pallets').cluster, ['Use the existing name pallets', ...ruleFixes]);
  });

  it('do not offer a misspelled topic that the other side has created', () => {
    const { linter, cluster } = openName('box-shipped', 'box-shiped');
    assert.doesNotMatch(linter.join(), /shiped/);
    assert.deepEqual(cluster, ruleFixes);
  });

  it('list the ways to ignore the name, and run the selected one', async () => {
    const hidden: unknown[] = [];
    const command = commands.registerCommand('eddy.naming.markAsFalse', (name) => hidden.push(name));
    user.selects = 'Hide box-sent as incorrect (not a topic)';
    await pickIgnoreOption(openName('box-sent').sources, 'box-sent', stub).finally(command.dispose);
    assert.deepEqual([user.quickPicks[0]?.length, hidden], [3, ['box-sent']]);
  });
});
