/** Finds the subjects of a topic in Eddy's own files. Without its subject, a renamed topic has no schema. */
import { type RenameEdit, type RenameText, readSurroundings } from './renamePlan.ts';

const clusterFile = /(?:^|\/)\.eddy\/cluster\.json$/;
const eddyJsonFile = /(?:^|\/)\.eddy\/(?:cluster|schemas)\.json$/;

export function listDeclaredSubjects(texts: readonly RenameText[]): ReadonlySet<string> {
  const files = texts.filter(({ path }) => clusterFile.test(path));
  const keys = files.flatMap(({ text }) => text.match(/(?<=")[^"\s]+-(?:key|value)(?="\s*:)/g) ?? []);
  return new Set(keys);
}

/** Returns the new names of the subjects that the edits rename in a cluster file. */
export function listRenamedSubjects(edits: readonly RenameEdit[]): readonly string[] {
  return edits.flatMap((edit) => {
    if (!clusterFile.test(edit.file.path)) return [];
    const [suffix] = /^-(?:key|value)(?="\s*:)/.exec(readSurroundings(edit).after) ?? [];
    return suffix === undefined ? [] : [edit.newName + suffix];
  });
}

/**
 * Returns true for `TOPIC-key` or `TOPIC-value` in a cluster file, and for a reference to that subject. A
 * subject that only a registry has keeps its name, and so does one whose new name is in use.
 */
export function isDeclaredSubject(edit: RenameEdit, subjects: ReadonlySet<string>): boolean {
  const { file, oldName, newName } = edit;
  const { before, after } = readSurroundings(edit);
  const [suffix] = /^-(?:key|value)(?=["\s]|$)/.exec(after) ?? [];
  if (suffix === undefined || !subjects.has(oldName + suffix) || subjects.has(newName + suffix)) return false;
  if (eddyJsonFile.test(file.path)) return before.endsWith('"');
  return file.path.endsWith('.kafka') && /^(?:key|value)-schema:\s*$/.test(before);
}
