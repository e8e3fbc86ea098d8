/** Tests the warnings that a run passes to its caller, which prints them outside the results. */
import assert from 'node:assert/strict';
import { englishLocalizer as l10n } from '../../../src/base/localizer.ts';
import { noChoices } from '../../../src/client/schemas/topicChoices.ts';
import { parseKafkaFile } from '../../../src/formats/kafkaFile/parse.ts';
import { runFile } from '../../../src/services/run/runFile.ts';
import { createRunVariables } from '../../../src/services/run/variables.ts';
import { useFolderFixture } from '../cli/ui/folderFixture.ts';

describe('the warnings of a run', () => {
  const { startEddy, folder } = useFolderFixture();

  it('contain no secret', async () => {
    const { client } = await startEddy();
    await client.produce([{ topic: 'orders', value: Buffer.from('{"id":7}') }]);
    const text = 'CONSUMER\ntopic: orders\nfrom: earliest\n-- @expect: value.id != "{{token}}"\n';
    const [result] = await runFile(parseKafkaFile(text), {
      service: client,
      registry: undefined,
      l10n,
      choices: noChoices,
      folder: folder.root,
      brokers: undefined,
      variables: { ...createRunVariables(), secrets: new Map([['token', 'swordfish']]) },
      signal: new AbortController().signal,
    });
    assert.equal(result?.state, 'passed', result?.text);
    assert.match(String(result.warnings), /value.id is a number/);
    assert.doesNotMatch(JSON.stringify(result), /swordfish/);
  });
});
