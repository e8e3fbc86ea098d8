/** Keeps the `metadata.name` of a topic resource valid. Kubernetes allows fewer characters than Kafka. */
import { LineIndex } from '../../base/text/lineIndex.ts';
import { toKubernetesName } from '../../base/text/toKubernetesName.ts';
import type { NameMatch } from './findNameMatches.ts';
import { type RenameEdit, type RenameText, readSurroundings, type TextReplacement } from './renamePlan.ts';

const topicKind = /\bkind"? *[:=] *["']?(?:Kafka)?Topic\b/;
const nameKey = /(?<![\w./-])name"? *[:=] *["']?$/;
const sectionKey = /\b(?:metadata|spec)(?="? *[:=])/g;

/** Returns any other edit unchanged, and undefined if the user must edit the resource. */
export function adaptTopicResource<File extends RenameText>({
  edit,
  kind,
  isProse,
}: NameMatch<File>): RenameEdit<File> | undefined {
  const { file, offset, line, column, oldName, newName } = edit;
  const resourceName = toKubernetesName(newName);
  if (isProse || resourceName === newName || !nameKey.test(readSurroundings(edit).before)) return edit;
  const start = file.text.lastIndexOf('\n---', offset) + 1;
  const [document = ''] = file.text.slice(start).split('\n---', 1);
  const section = file.text.slice(start, offset).match(sectionKey)?.at(-1);
  if (section !== 'metadata' || !topicKind.test(document)) return edit;
  const name = { offset, line, column, oldText: oldName, newText: resourceName };
  if (kind !== 'topic') return { ...edit, replacements: [name] };
  const topicName = addTopicName(edit, document, start);
  return topicName && { ...edit, replacements: [name, topicName] };
}

/** Supports a Strimzi resource at the top level of a YAML document, in block style. */
function addTopicName(
  { file, newName }: RenameEdit,
  document: string,
  start: number,
): TextReplacement | undefined {
  if (!/^apiVersion: *["']?kafka\.strimzi\.io\//m.test(document) || /^ +topicName:/m.test(document))
    return undefined;
  const hasSpec = /^spec:/m.test(document);
  const anchor = (hasSpec ? /^spec: *(?:#.*)?$/m : /^metadata:/m).exec(document);
  if (anchor === null) return undefined;
  const { 0: oldText, index } = anchor;
  const indentation = /^ +(?=\w)/m.exec(document.slice(index))?.[0] ?? '  ';
  const entry = `${indentation}topicName: "${newName}"`;
  const lines = hasSpec ? [oldText, entry] : ['spec:', entry, oldText];
  const newText = lines.join(document.includes('\r\n') ? '\r\n' : '\n');
  const offset = start + index;
  return { offset, ...new LineIndex(file.text).positionAt(offset), oldText, newText };
}
