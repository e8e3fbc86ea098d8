/** The errors for unknown options. */
import assert from 'node:assert/strict';
import { parseOptions } from '../../../../src/base/process/parseOptions.ts';

const text = { type: 'string' } as const;
const options = { from: text, format: text, partition: text, shift: text, to: text, 'schema-registry': text };

describe('parseOptions', () => {
  const suggestions = {
    '--fromat': 'format',
    '--form': 'from',
    '--partitions=1': 'partition',
    '-partition': 'partition',
    '--part': 'partition',
    '--shift-by': 'shift',
    '--Schema-Regsitry-url': 'schema-registry',
  };
  for (const [typed, name] of Object.entries(suggestions)) {
    it(`suggests --${name} for ${typed}`, () => {
      const message = `unknown option: ${typed.split('=')[0]}. Did you mean --${name}?`;
      assert.throws(() => parseOptions({ args: ['--to', '1', typed], options }), {
        name: 'UsageError',
        message,
      });
    });
  }

  it('suggests nothing for an unrelated option', () => {
    for (const typed of ['--verbose', '-f'])
      assert.throws(() => parseOptions({ args: [typed], options }), {
        name: 'UsageError',
        message: /^Unknown option/,
      });
  });
});
