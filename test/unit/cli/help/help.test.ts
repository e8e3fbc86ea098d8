/** The help of the command line, and its suggestions for unknown commands. */
import assert from 'node:assert/strict';
import { publishDefinition } from '../../../../src/cli/definitions/sendDefinitions.ts';
import { commandDefinitions, commandNames, helpText, suggestCommand } from '../../../../src/cli/help/help.ts';
import { listParsedOptions } from '../listParsedOptions.ts';

describe('command-line help', () => {
  it('lists every command on one screen', () => {
    const lines = helpText().split('\n');
    assert.ok(lines.length <= 30 && lines.every((line) => line.length <= 80));
    for (const name of commandNames) assert.match(helpText(), new RegExp(`^  ${name} +\\w`, 'm'));
  });

  it('has options and an example for every command', () => {
    for (const name of commandNames) {
      assert.match(
        helpText(name),
        new RegExp(`^Usage: eddy ${name} .*\\n  --.*Examples?:\\n  eddy ${name} `, 's'),
      );
    }
  });

  for (const [name, { options }] of commandDefinitions) {
    it(`describes exactly the options that ${name} parses`, async () => {
      const described = Object.keys(options).map((option) => `--${option}`);
      assert.deepEqual(await listParsedOptions(name), described);
    });
  }

  it('shows the choices, the default and the repetition of an option', () => {
    assert.match(helpText('topic'), /^ {2}--format text\|json {8}output format; default: text$/m);
    assert.match(helpText('wait'), /^ {2}--timeout TIME .*; default: 30s$/m);
    assert.match(helpText('broker'), /^Security:\n {2}--tls CERT,KEY /m);
    assert.match(helpText('broker'), /^ {2}--sasl plain\|\S+\n {28}require a login; can be repeated$/m);
    assert.match(helpText('read'), /^ {2}--key KEY .* printed first\n {2}--where /m);
  });

  it('wraps a long description without losing a word', () => {
    const { description } = publishDefinition.options.wait;
    assert.ok(!helpText('publish').includes(description));
    assert.ok(helpText('publish').replaceAll(/\n +/g, ' ').includes(description));
  });

  it('names the unused options in one sentence', () => {
    assert.match(helpText('topics'), /accepts --schema-registry and --apicurio-id, but does not use them\./);
    assert.match(helpText('schema'), /accepts --apicurio-id, but does not use it\./);
    assert.doesNotMatch(helpText('topics'), /^ {2}--schema-registry/m);
    assert.doesNotMatch(helpText('read'), /also accepts/);
  });

  it('lists the exit code of a rejected message only for publish', () => {
    const names = commandNames.filter((name) => helpText(name).includes('a message was rejected'));
    assert.deepEqual(names, ['publish']);
  });

  it('lists the commands for an unknown command', () => {
    assert.equal(helpText('constructor'), helpText());
  });

  it('suggests the closest command, and none for an unrelated word', () => {
    const inputs = ['topcs', 'pubilsh', 'red', 'Broker', 'consume', 'frobnicate', ''];
    assert.deepEqual(inputs.map(suggestCommand), [
      'topics',
      'publish',
      'read',
      'broker',
      'read',
      undefined,
      undefined,
    ]);
  });
});
