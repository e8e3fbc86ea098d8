/** The arguments of the `topic` and `group` commands. */
import assert from 'node:assert/strict';
import { parseTopicArguments } from '../../../../src/cli/admin/topicArguments.ts';
import { parseResetTarget } from '../../../../src/client/admin/groupOffsets.ts';

describe('the arguments of eddy topic', () => {
  it('splits a config at the first equals sign, and allows an empty value', () => {
    const { set } = parseTopicArguments(['create', 'orders', '--set', 'a=b=c', '--set', 'd=']);
    assert.deepEqual(set, { a: 'b=c', d: '' });
  });

  it('accepts --apicurio-id, as its help states', () => {
    assert.doesNotThrow(() => parseTopicArguments(['describe', 'orders', '--apicurio-id', 'global-8']));
  });

  const errors: readonly (readonly [string, RegExp])[] = [
    ['', /^missing subcommand.*"eddy topics"/],
    ['constructor orders', /^unknown subcommand: constructor/],
    ['craete orders', /Did you mean "create"/],
    ['delete', /missing NAME/],
    ['delete orders payments', /unexpected argument: payments/],
    ['alter orders', /nothing to change/],
    ['alter orders --replication-factor 2', /does not accept --replication-factor/],
    ['alter orders --set a=1 --unset a', /both --set and --unset/],
    ['create orders --set retention.ms', /expected NAME=VALUE/],
    ['create orders --partitions 0', /expected a number from 1/],
    ['create orders --replication-factor 32768', /from 1 to 32767/],
  ];
  for (const [line, message] of errors) {
    it(`rejects "${line}"`, () => {
      assert.throws(() => parseTopicArguments(line.match(/\S+/g) ?? []), { name: 'UsageError', message });
    });
  }
});

describe('the target of eddy group reset', () => {
  it('is an end of the partition, an offset or a time', () => {
    assert.deepEqual(
      ['latest', '42', '10m'].map((text) => parseResetTarget(text, '--to', 1_000_000)),
      [{ kind: 'latest' }, { kind: 'offset', offset: 42 }, { kind: 'time', timestamp: 400_000 }],
    );
  });

  it('is not a negative number or another word', () => {
    for (const text of ['-100', 'start'])
      assert.throws(() => parseResetTarget(text, '--to', 0), {
        name: 'UsageError',
        message: /expected earliest/,
      });
  });
});
