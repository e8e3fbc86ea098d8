/** Reads a `.properties` file as Spring documents, with the line number of each value. It does no I/O. */
import { parseProperties } from '../../../base/settings/properties.ts';
import type { ConfigDocument, ConfigFile, SettingValue } from './settings.ts';

/** Returns at least one document. */
export function readProperties({ name, text }: ConfigFile): readonly ConfigDocument[] {
  const documents: Map<string, SettingValue>[] = [new Map()];
  let line = 1;
  let countedUntilIndex = 0;
  for (const { key, value, keyStart, document } of parseProperties(text)) {
    line += text.slice(countedUntilIndex, keyStart).match(/\r\n?|\n/g)?.length ?? 0;
    countedUntilIndex = keyStart;
    while (documents.length <= document) documents.push(new Map());
    documents[document]?.set(key, { text: value, where: `${name}:${line}` });
  }
  return documents;
}
