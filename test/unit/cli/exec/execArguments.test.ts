/** The boundary between the options of `exec` and the command that it runs. */
import assert from 'node:assert/strict';
import { splitExecArguments } from '../../../../src/cli/exec/execArguments.ts';
import { hasHelpOption } from '../../../../src/cli/help/helpOption.ts';

const toWords = (line: string): readonly string[] => line.match(/\S+/g) ?? [];

describe('the arguments of exec', () => {
  for (const [line, options, command] of [
    ['-- mvn test', '', 'mvn test'],
    ['mvn test', '', 'mvn test'],
    ['--brokers 1 --topic orders:3 -- go test ./...', '--brokers 1 --topic orders:3', 'go test ./...'],
    ['--brokers 1 --topic orders:3 go test ./...', '--brokers 1 --topic orders:3', 'go test ./...'],
    ['--brokers=1 mvn test', '--brokers=1', 'mvn test'],
    ['--no-file --fail-on-findings mvn test', '--no-file --fail-on-findings', 'mvn test'],
    ['--schema-registry-port 8081 mvn', '--schema-registry-port 8081', 'mvn'],
    ['--file mvn mvn', '--file mvn', 'mvn'],
    ['npm test -- --port 1', '', 'npm test -- --port 1'],
    ['-- npm test -- --port 1', '', 'npm test -- --port 1'],
    ['-- --program', '', '--program'],
    ['-- -- a', '', '-- a'],
    ['--brokers 1', '--brokers 1', ''],
    ['--brokers 1 --', '--brokers 1', ''],
    // Invalid options stay with Eddy, which rejects them.
    ['--file -- mvn', '--file', 'mvn'],
    ['--brokrs 1 mvn', '--brokrs', '1 mvn'],
    ['-no-file mvn', '-no-file', 'mvn'],
  ] as const) {
    it(`splits "${line}"`, () => {
      assert.deepEqual(splitExecArguments(toWords(line)), {
        optionArgs: toWords(options),
        command: toWords(command),
      });
    });
  }

  for (const [line, isHelp] of [
    ['exec --help', true],
    ['exec -h mvn', true],
    ['exec --brokers 1 --help -- mvn', true],
    ['exec --brokers --help', true],
    ['exec mvn --help', false],
    ['exec --no-file mvn -h', false],
    ['exec -- mvn --help', false],
    ['read exec --help', true],
    ['trace -- --help', false],
  ] as const) {
    it(`${isHelp ? 'shows' : 'does not show'} Eddy's help for "${line}"`, () => {
      assert.equal(hasHelpOption(toWords(line)), isHelp);
    });
  }
});
