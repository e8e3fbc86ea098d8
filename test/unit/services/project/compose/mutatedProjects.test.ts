/** Imports randomly damaged Compose projects. The importer must return a valid result or a `ComposeError`. */
// @slow

import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { parseDocument } from 'yaml';
import { configRules } from '../../../../../src/cluster/server/configRules.ts';
import { findComposeFiles } from '../../../../../src/services/project/compose/findComposeFiles.ts';
import { importCompose } from '../../../../../src/services/project/compose/importCompose.ts';
import { ComposeError } from '../../../../../src/services/project/compose/projectFolder.ts';
import { parseClusterFile } from '../../../../../src/services/project/parseClusterFile.ts';
import { isShortRun } from '../../../../shortRun.ts';
import { applyMutations, mutation, sampleProjects } from './projectMutations.ts';
import { oneBroker, useTemporaryProjects } from './temporaryProject.ts';

/** `EDDY_RUNS=N` tries more cases. */
const numRuns = Number(process.env.EDDY_RUNS ?? (isShortRun ? 10 : 40));

describe('the import of mutated projects', () => {
  const createProject = useTemporaryProjects();

  /** Returns false if the importer rejects the project. */
  async function checkImport(root: string): Promise<boolean> {
    await findComposeFiles(root);
    try {
      const { content, override } = await importCompose(root, ['compose.yaml'], configRules);
      assert.deepEqual(parseClusterFile(JSON.stringify(content)).problems, []);
      assert.deepEqual(parseDocument(override).errors, []);
      return true;
    } catch (error) {
      if (error instanceof ComposeError) return false;
      throw error;
    }
  }

  const createTopic = (flags: string) =>
    `${oneBroker}  setup: { image: rpk, command: rpk topic create a ${flags} }`;
  for (const [title, text, overrideText = '{}'] of [
    ['an include path that is a map', `${oneBroker}include: [{ path: { toString: a } }]`],
    ['deeply nested lists', `${oneBroker}x-a:\n  ${'- '.repeat(10_000)}a\nx-b: c`],
    ['a very long group of flags', createTopic(`-${'a'.repeat(200_000)}`)],
    [
      'a reset of a variable that is a map',
      `${oneBroker}    environment: [{ toString: a }]`,
      'services: { kafka: { environment: { A: !reset null } } }',
    ],
  ] as const) {
    it(`imports or rejects ${title}`, () =>
      assert.doesNotReject(
        checkImport(createProject({ 'compose.yaml': text, 'compose.override.yaml': overrideText })),
      ));
  }

  for (const [name, files] of Object.entries(sampleProjects)) {
    it(`imports or rejects each mutation of the ${name} project`, async () => {
      const root = createProject(files);
      assert.ok(await checkImport(root));
      let importCount = 0;
      const property = fc.property(fc.array(mutation, { minLength: 1, maxLength: 3 }), async (mutations) => {
        for (const [path, text] of Object.entries(applyMutations(files, mutations)))
          writeFileSync(join(root, path), text);
        if (await checkImport(root)) importCount++;
      });
      await fc.assert(property, { numRuns });
      assert.ok(importCount > numRuns / 4, 'Most mutations must get past the YAML parser.');
    });
  }
});
