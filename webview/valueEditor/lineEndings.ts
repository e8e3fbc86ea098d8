/** Tracks the ending of each line. The editor's document has only LF, but a value can mix LF and CRLF. */
import { invertedEffects } from '@codemirror/commands';
import {
  EditorState,
  type Extension,
  StateEffect,
  StateField,
  type Transaction,
  type TransactionSpec,
} from '@codemirror/state';
import { EditorView } from '@codemirror/view';

type Endings = readonly string[];

const setEndings = StateEffect.define<Endings>();
const endingsField = StateField.define<Endings>({ create: () => [], update: updateEndings });

export function createExactState(value: string, extensions: Extension): EditorState {
  return EditorState.create({
    doc: normalize(value),
    extensions: [
      // A CR without LF stays in the document as a control character.
      EditorState.lineSeparator.of('\n'),
      EditorView.clipboardInputFilter.of(normalize),
      endingsField.init(() => listEndings(value)),
      invertedEffects.of(({ startState, state }) => {
        const before = startState.field(endingsField);
        return before === state.field(endingsField) ? [] : [setEndings.of(before)];
      }),
      extensions,
    ],
  });
}

export function readExactValue(state: EditorState): string {
  const endings = state.field(endingsField);
  const lines = state.doc.toJSON();
  // This runs after each key press, and most values have only LF.
  if (!endings.includes('\r\n')) return lines.join('\n');
  return lines.map((line, index) => line + (endings[index] ?? '')).join('');
}

export function replaceExactValue(state: EditorState, value: string): TransactionSpec {
  return {
    changes: { from: 0, to: state.doc.length, insert: normalize(value) },
    effects: setEndings.of(listEndings(value)),
  };
}

/** Returns an effect that sets the line endings that the transaction would produce. */
export function createEndingsEffect(transaction: Transaction): StateEffect<Endings> {
  // Undo restores the endings only if the array has changed, so unchanged endings need a copy.
  return setEndings.of([...updateEndings(transaction.startState.field(endingsField), transaction)]);
}

/** Returns the position at which the document starts to differ from a value. */
export function findFirstDifference(state: EditorState, value: string): number {
  const other = normalize(value);
  let position = 0;
  for (const character of state.doc.toString()) {
    if (!other.startsWith(character, position)) break;
    position += character.length;
  }
  return position;
}

function normalize(text: string): string {
  return text.replaceAll('\r\n', '\n');
}

function listEndings(value: string): Endings {
  return value.match(/\r?\n/g) ?? [];
}

/** A new line gets the ending of the line in which it is inserted. */
function updateEndings(endings: Endings, { effects, changes, startState }: Transaction): Endings {
  // If Undo reverts several edits together, the last effect belongs to the oldest edit.
  const restored = effects.findLast((effect) => effect.is(setEndings));
  if (restored !== undefined) return restored.value;
  const parts: Endings[] = [];
  let copiedCount = 0;
  changes.iterChanges((from, to, _newFrom, _newTo, inserted) => {
    const first = startState.doc.lineAt(from).number - 1;
    const last = startState.doc.lineAt(to).number - 1;
    if (first === last && inserted.lines === 1) return;
    const ending = endings[first] ?? endings.at(-1) ?? '\n';
    parts.push(endings.slice(copiedCount, first), new Array<string>(inserted.lines - 1).fill(ending));
    copiedCount = last;
  });
  return parts.length === 0 ? endings : [...parts, endings.slice(copiedCount)].flat();
}
