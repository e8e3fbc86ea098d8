/**
 * The identifiers of a source file, stored as sorted hashes (about 1 kB). The scanner uses the set to check
 * whether a file may use a name, without reading the file again. A hash collision only causes one unnecessary
 * analysis.
 */
import { partitionPoint } from '../../../base/collections/partitionPoint.ts';

export type WordSet = Int32Array;

const fnvOffset = 0x811c9dc5 | 0;
const fnvPrime = 0x01000193;
const recentHashCount = 1024;
const callSuffix = '(';
/** A lookup table with 1 for each ASCII character that can be in an identifier. */
const isWordCharacter = Uint8Array.from({ length: 128 }, (_, code) =>
  Number(/[\w$]/.test(String.fromCharCode(code))),
);

/**
 * Returns the key for a word that is used in a call: `send` → `send(`. The set stores this extra key for each
 * word that is followed by arguments or type arguments.
 */
export function toCalledWord(word: string): string {
  return word + callSuffix;
}

export function hashWord(word: string): number {
  let hash = fnvOffset;
  for (let index = 0; index < word.length; index += 1) hash = mix(hash, word.charCodeAt(index));
  return hash;
}

export function createWordSet(text: string): WordSet {
  const hashes: number[] = [];
  // This small cache drops most duplicates, so that fewer hashes must be sorted.
  const recentHashes = new Int32Array(recentHashCount);
  const add = (hash: number): void => {
    if (recentHashes[hash & (recentHashCount - 1)] === hash) return;
    recentHashes[hash & (recentHashCount - 1)] = hash;
    hashes.push(hash);
  };
  let hash = fnvOffset;
  for (let index = 0; index <= text.length; index += 1) {
    const code = index < text.length ? text.charCodeAt(index) : 0;
    if (code > 127 || isWordCharacter[code] === 1) {
      hash = mix(hash, code);
    } else if (hash !== fnvOffset) {
      add(hash);
      if (startsArguments(code === 32 ? text[index + 1] : text[index]))
        add(mix(hash, callSuffix.charCodeAt(0)));
      hash = fnvOffset;
    }
  }
  const sorted = new Int32Array(hashes).sort();
  // Removing the duplicates in place is faster than the `filter` of a typed array.
  let length = 0;
  for (const word of sorted) if (length === 0 || word !== sorted[length - 1]) sorted[length++] = word;
  return sorted.slice(0, length);
}

export function hasWord(words: WordSet, hash: number): boolean {
  return words[partitionPoint(words, (word) => word < hash)] === hash;
}

function startsArguments(character: string | undefined): boolean {
  return character === '(' || character === '<' || character === '[' || character === '{';
}

function mix(hash: number, code: number): number {
  return Math.imul(hash ^ code, fnvPrime);
}
