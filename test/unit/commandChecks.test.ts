/** Tests that every command of the manifest has an end-to-end test of its effect. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import manifest from '../../package.json' with { type: 'json' };
import { findTests } from '../runner/findTests.ts';

/** The commands whose effect cannot be observed in the browser workbench, with the reasons. */
const uncheckedCommands: Readonly<Record<string, string>> = {
  'eddy.cluster.test': 'Its only effect is a notification, which remote.test.ts uses.',
};

describe('the end-to-end tests of commands', () => {
  const declared = manifest.contributes.commands.map(({ command }) => command);
  const sources = findTests(['e2e/*']).map((file) =>
    readFileSync(join(import.meta.dirname, '../..', file), 'utf8'),
  );
  // A comment counts only directly above a test, and not above `it.skip`.
  const comments = sources.flatMap((source) => source.match(/^(?: *\/\/ @checks .*\n)+(?= *it\()/gm) ?? []);
  const checked = new Set(comments.flatMap((comment) => comment.match(/\beddy\.\S+/g) ?? []));

  it('check every command, except the listed ones', () => {
    assert.deepEqual(
      declared.filter((command) => !checked.has(command)).sort(),
      Object.keys(uncheckedCommands).sort(),
      'Test the effect of each command in test/e2e, and write "// @checks ID" above that test.',
    );
  });

  it('name only commands of the manifest', () => {
    assert.deepEqual(
      [...checked].filter((command) => !declared.includes(command)),
      [],
    );
  });
});
