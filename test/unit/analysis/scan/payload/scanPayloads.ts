/** Scans a small project, and returns the payloads that its code declares for a topic. */

import { FolderScan } from '../../../../../src/analysis/workspace/folderScan.ts';
import type { DeclaredPayload } from '../../../../../src/formats/messages/shape/declaredPayload.ts';
import { assertSamplesHaveNoWarnings } from '../../../formats/messages/shape/payloadFixtures.ts';
import { installedGrammars } from '../../workspace/analysis/installedGrammars.ts';
import { TestFolder } from '../../workspace/testFolder.ts';

/**
 * Also asserts that no sample of the project gets a warning, so that every fixture tests this rule.
 * @param files the text of each file, by its relative path
 */
export async function scanPayloads(
  files: Readonly<Record<string, string>>,
  topic = 'orders',
): Promise<readonly DeclaredPayload[]> {
  const folder = new TestFolder();
  folder.create();
  try {
    folder.write(files);
    const scan = new FolderScan(folder.root, installedGrammars);
    const payloads: DeclaredPayload[] = [];
    for (const { name, role, path, line } of (await scan.scan()).uses) {
      if (name === topic && role !== undefined)
        payloads.push(...(await scan.findPayloads({ topic, role, path, line })));
    }
    assertSamplesHaveNoWarnings(topic, await scan.findTopicPayloads(topic));
    return payloads;
  } finally {
    folder.remove();
  }
}
