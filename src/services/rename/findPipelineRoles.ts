/** Finds whether a Kafka Connect connector or a ksqlDB statement reads a topic or writes to it. */
import type { LocatedUse } from '../../analysis/workspace/control.ts';
import { type RenameEdit, readSurroundings } from './renamePlan.ts';

type Roles = readonly LocatedUse['role'][];

const sinkClass = /\bclass[\\"' ]*[:=][\\"' ]*[\w.]*Sink/;
const sinkKey = /\btopics[\\"' ]*[:=][\\"' ]*[\w., -]*$/;
const sourceClass = /\bclass[\\"' ]*[:=][\\"' ]*[\w.]*(?:SourceConnector|StreamSource|Datagen)/;
const sourceKey = /(?<![\w.-])(?:kafka\.)?topic[\\"' ]*[:=][\\"' ]*$/;
const ksqlKey = /\bKAFKA_TOPIC\s*=\s*'$/i;
const ksqlDeclaration = /\bCREATE\s+(?:\w+\s+){0,3}?(?:STREAM|TABLE)\s+(?:IF NOT EXISTS\s+)?[`"]?(\w+)/i;
const sqlComment = /--\s.*|\/\*[\s\S]*?(?:\*\/|$)/g;

export function findPipelineRoles(edit: RenameEdit): Roles {
  if (isSinkTopic(edit)) return ['reads'];
  const { before } = readSurroundings(edit);
  if (sourceKey.test(before) && sourceClass.test(edit.file.text)) return ['writes'];
  return ksqlKey.test(before) ? findKsqlRoles(edit) : [];
}

export function isSinkTopic(edit: RenameEdit): boolean {
  return sinkKey.test(readSurroundings(edit).before) && sinkClass.test(edit.file.text);
}

/** A stream or table that no query of its file fills is an input. `INSERT … VALUES` is only sample data. */
function findKsqlRoles({ file, offset }: RenameEdit): Roles {
  const code = file.text.replace(sqlComment, (comment) => ' '.repeat(comment.length));
  const [statement = ''] = code.slice(code.lastIndexOf(';', offset) + 1).split(';', 1);
  const stream = ksqlDeclaration.exec(statement)?.[1];
  if (stream === undefined) return [];
  const insertion = new RegExp(`\\bINSERT\\s+INTO\\W+${stream}\\W+SELECT\\b`, 'i');
  if (!/\bAS\s+SELECT\b/i.test(statement) && !insertion.test(code)) return ['reads'];
  const isQueried = new RegExp(`\\b(?:FROM|JOIN)\\W+${stream}\\b`, 'i').test(code);
  return isQueried ? ['writes', 'reads'] : ['writes'];
}
