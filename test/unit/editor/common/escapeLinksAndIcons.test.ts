/** Tests that a name stays text in each place where VS Code interprets links or icons. */
import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { resetUser, user, window } from '../fakeVscode.ts';

const { setStatusText, showNotice } = await import('../../../../src/editor/common/showNotice.ts');
const { withProgress } = await import('../../../../src/editor/common/progress.ts');

const name = '[a](command:eddy.refresh) [b](HTTPS://example.com) $(bug)';

function assertLiteral(shown: string, expected: string): void {
  assert.doesNotMatch(shown, /\]\(|\$\(/);
  assert.equal(shown.replaceAll('\u200b', ''), expected);
}

describe('a name with the syntax of a link and an icon', () => {
  beforeEach(resetUser);
  afterEach(() => mock.restoreAll());

  for (const severity of ['warning', 'status'] as const) {
    it(`stays text in a notice of the severity ${severity}`, async () => {
      await showNotice(severity, name);
      assertLiteral(user.messages.join(), `${severity}: ${name}`);
    });
  }

  it('stays text in a status bar item, after its icon', () => {
    const item = { text: '' };
    setStatusText(item as never, `$(remote) ${name}`);
    assert.ok(item.text.startsWith('$(remote) '));
    assertLiteral(item.text.slice('$(remote) '.length), name);
  });

  it('stays text in the title and the steps of a progress', async () => {
    const texts: string[] = [];
    mock.method(
      window,
      'withProgress',
      ({ title }: { title: string }, run: (progress: object) => unknown) => {
        texts.push(title);
        return run({ report: ({ message }: { message: string }) => texts.push(message) });
      },
    );
    await withProgress(name, async (_signal, progress) => progress.report({ message: name, increment: 0 }));
    assertLiteral(texts.join(), `${name},${name}`);
  });

  it('does not change brackets that are not a link', async () => {
    await showNotice('warning', '[a-z](x|y)$');
    assert.deepEqual(user.messages, ['warning: [a-z](x|y)$']);
  });
});
