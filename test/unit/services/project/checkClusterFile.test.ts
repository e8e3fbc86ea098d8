/** Tests the problems that the editor shows in `.eddy/cluster.json`. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { englishLocalizer, fillPlaceholders, type Localizer } from '../../../../src/base/localizer.ts';
import {
  checkClusterFile,
  configChecks,
  configRules,
  importCompose,
} from '../../../../src/services/threads/projectBundle.ts';
import { oneBroker, useTemporaryProjects } from './compose/temporaryProject.ts';

/** Puts each translated text in angle brackets. */
const marking: Localizer = { t: (message, ...values) => `<${fillPlaceholders(message, ...values)}>` };

describe('checkClusterFile', () => {
  const createProject = useTemporaryProjects();
  const check = (text: string, l10n = englishLocalizer) =>
    checkClusterFile(
      { path: join(createProject({ 'a.avsc': '' }), '.eddy/cluster.json'), text },
      configChecks,
      l10n,
    );

  it('reports invalid configs and missing files together, at their ranges', async () => {
    const text = `// A comment
      { "configs": { "num.partition": 1 }, "topics": { "a": { "configs": { "retention.ms": "x" } } },
        "schemas": { "a-value": ["a.avsc", "b.avsc"] }, "seed": ["../c.kafka"], }`;
    assert.deepEqual(
      (await check(text)).map(({ start, end }) => text.slice(start, end)),
      ['"num.partition": 1', '"retention.ms": "x"', '"b.avsc"', '"../c.kafka"'],
    );
  });

  it('marks only the problems that a JSON editor reports too', async () => {
    const texts = ['{ "port" }', '{ "port": 1, "port": 2 }', '{ "port": true }'];
    const problems = (await Promise.all(texts.map((text) => check(text)))).flat();
    assert.deepEqual(
      problems.map(({ isSyntaxError }) => isSyntaxError),
      [true, true, undefined],
    );
  });

  it('translates every part of a message', async () => {
    assert.deepEqual(
      (await check('{ "topic": {}, "terminalVariables": 1 }', marking)).map(({ message }) => message),
      ['<Unknown key "topic". <Did you mean "topics"?>>', '<"terminalVariables" must be <true or false>.>'],
    );
  });
});

describe('the translation of a Compose import', () => {
  const createProject = useTemporaryProjects();
  const importText = (text: string) =>
    importCompose(createProject({ 'compose.yaml': text }), ['compose.yaml'], configRules, marking);

  it('covers the notes, and lists a repeated note once', async () => {
    const { notImported } = await importText(`${oneBroker}    env_file: [a.env, a.env]`);
    assert.deepEqual(notImported, ['<a.env does not exist.>']);
  });

  it('covers the errors', async () => {
    await assert.rejects(importText('a: ['), { message: /^<compose\.yaml:1: invalid YAML/ });
  });
});
