/** Finds the settings whose keys look like those of IDs, for code whose lookups are not traced. */
import { LineIndex } from '../../../base/text/lineIndex.ts';
import { findIdKind, type IdKind } from '../../scan/code/ids/idSites.ts';
import { parseBlocks } from '../../scan/text/blockTree.ts';
import { listSettings } from '../../scan/text/configTree.ts';
import { parseIniTree } from '../../scan/text/properties.ts';
import type { SourceLine } from '../model/fact.ts';
import { parseConfigTrees } from './findTopicSettings.ts';

export interface ConfiguredId extends SourceLine {
  readonly kind: IdKind;
  readonly text: string;
}

const idWord = /group(?:[._-]?id)?|(?:client|application|transaction(?:al)?)[._-]?id(?:[._-]?prefix)?/i;
const idKey = new RegExp(`(?:${idWord.source})$`, 'i');
const kafkaKey = /kafka|consumer|producer|stream|messaging|^group.?id$|^\w+\.id$/i;

export function findConfiguredIds(path: string, text: string): readonly ConfiguredId[] {
  if (!idWord.test(text)) return [];
  const trees = [...parseConfigTrees(path, text)];
  if (path.endsWith('.conf')) trees.push(parseBlocks(text));
  if (path.endsWith('.toml')) trees.push(parseIniTree(text));
  const lines = new LineIndex(text);
  return trees
    .flatMap((tree) => listSettings(tree))
    .flatMap((setting) => {
      const key = setting.path.join('.');
      const kind = findIdKind(idKey.exec(key)?.[0] ?? '');
      if (kind === undefined || !kafkaKey.test(key)) return [];
      return {
        kind,
        text: setting.text.value.replace(/^["']|["']$/g, ''),
        path,
        line: lines.lineAt(setting.text.start),
      };
    });
}
