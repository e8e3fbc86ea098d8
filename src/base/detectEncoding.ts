/** Detects the encoding of bytes that are not UTF-8, with jschardet. The bundles load it on first use. */
import { isAscii } from 'node:buffer';
import iconv from 'iconv-lite';
import * as jschardet from 'jschardet';
import type { TextEncoding } from './textEncoding.ts';

/** Eddy chooses among these encodings. The keys are the names that jschardet accepts and returns. */
const commonEncodings: Readonly<Record<string, TextEncoding>> = {
  'Windows-1252': 'windows1252',
  CP949: 'euckr',
  CP932: 'shiftjis',
  GB18030: 'gbk',
  'Windows-1251': 'windows1251',
};

/** Short Western text often resembles these encodings, so they are only suggested, and never chosen. */
const otherEncodings: Readonly<Record<string, TextEncoding>> = {
  Big5: 'cp950',
  'Windows-1250': 'windows1250',
  'Windows-1253': 'windows1253',
  'Windows-1254': 'windows1254',
  'Windows-1255': 'windows1255',
  'Windows-1256': 'windows1256',
  CP874: 'windows874',
  'EUC-JP': 'eucjp',
  'KOI8-R': 'koi8r',
  IBM866: 'cp866',
};

const allEncodings = { ...commonEncodings, ...otherEncodings };

/** One confidence is clearly higher than another if it exceeds it by this factor. */
const clearRatio = 1.25;
/** Most files are in these encodings, so another one needs a larger factor to rule them out. */
const usualEncodings: readonly TextEncoding[] = ['windows1252', 'euckr'];
const unusualRatio = 2.5;
/** Accented capital letters give Windows-1252 almost no confidence, so it starts with this value. */
const westernConfidence = 0.005;
/** A few accented letters give an unrelated encoding a confidence up to this value. */
const noiseConfidence = 0.03;
/** Almost all bytes are valid Windows-1251, so it remains when damaged text rules out the others. */
const minCyrillicConfidence = 0.05;
/** Three short names. Fewer Chinese characters can all be Hangul in EUC-KR. */
const minKoreanSyllables = 6;
const maxHanjaShare = 0.1;
const maxEvidenceBytes = 64 * 1024;
const maxExaminedBytes = 2 ** 20;

export interface EncodingGuess {
  /** The likely encodings, the best one first. */
  readonly encodings: readonly [TextEncoding, ...TextEncoding[]];
  /** The parts of the input that are not ASCII, one per line. */
  readonly evidence: Buffer;
}

/** Returns `utf8` for damaged UTF-8, which jschardet would report as a legacy encoding. */
export function guessEncoding(blocks: Iterable<Buffer>): EncodingGuess {
  const phrases = [...listPhrases(blocks)];
  const evidence = collectEvidence(phrases);
  if (isDamagedUtf8(phrases.join('\n'))) return { encodings: ['utf8'], evidence };
  const likely = listLikelyEncodings(evidence);
  const usual = likely.filter((encoding) => usualEncodings.includes(encoding));
  const [best = 'windows1252', ...others] = new Set([...usual, ...likely]);
  if (best === 'windows1252') others.push(...listRivalsInCapitals(evidence));
  return { encodings: [best, ...new Set(others)], evidence };
}

function listLikelyEncodings(evidence: Buffer): readonly TextEncoding[] {
  const scored = scoreEncodings(evidence);
  const extended = scored.some(({ encoding }) => encoding === 'euckr') ? [] : scoreExtendedKorean(evidence);
  const results = [...scored, ...extended]
    .filter(({ encoding, isCommon }) => isCommon || !splitsLatinWords(iconv.decode(evidence, encoding)))
    .sort((left, right) => right.confidence - left.confidence);
  const leader = results.find(({ isCommon }) => isCommon);
  if (leader === undefined) return [];
  // The scores of a few Korean and Chinese words overlap. Chinese that is read as EUC-KR has some Hanja.
  const koreanText = iconv.decode(evidence, 'euckr');
  const syllableCount = koreanText.match(/\p{Script=Hangul}/gu)?.length ?? 0;
  const hanjaCount = koreanText.match(/\p{Script=Han}/gu)?.length ?? 0;
  const mayBeChinese = hanjaCount > syllableCount * maxHanjaShare;
  const isWeakCyrillic = leader.encoding === 'windows1251' && leader.confidence < minCyrillicConfidence;
  const isWeak = isWeakCyrillic || (leader.encoding === 'euckr' && mayBeChinese);
  const isLikely = ({ encoding, confidence, isCommon }: ScoredEncoding): boolean => {
    if (!isCommon) return confidence > Math.max(leader.confidence * clearRatio, noiseConfidence);
    const isPreferred = usualEncodings.includes(encoding) && !usualEncodings.includes(leader.encoding);
    return confidence * (isPreferred || isWeak ? unusualRatio : clearRatio) >= leader.confidence;
  };
  const likely = results.filter(isLikely).map(({ encoding }) => encoding);
  if (likely.includes('euckr') && !mayBeChinese && syllableCount >= minKoreanSyllables) return ['euckr'];
  return isWeakCyrillic ? [...likely, 'windows1252'] : likely;
}

/** jschardet cannot distinguish the Latin code pages by capital letters, so it scores them in lower case. */
function listRivalsInCapitals(evidence: Buffer): readonly TextEncoding[] {
  if (/[a-z]/.test(evidence.toString('latin1'))) return [];
  const score = (encoding: TextEncoding): number => {
    const locale = encoding === 'windows1254' ? 'tr' : 'en';
    const lowerCase = iconv.encode(iconv.decode(evidence, encoding).toLocaleLowerCase(locale), encoding);
    return scoreEncodings(lowerCase).find((result) => result.encoding === encoding)?.confidence ?? 0;
  };
  const threshold = Math.max(score('windows1252') * clearRatio, noiseConfidence);
  return (['windows1250', 'windows1254'] as const).filter((encoding) => score(encoding) > threshold);
}

/** Returns true if letters of another script occur only inside Latin words, as in "Arsinoι". */
function splitsLatinWords(text: string): boolean {
  const foreignWords = text.match(/\p{L}+/gu)?.filter((word) => /\P{Script=Latin}/u.test(word)) ?? [];
  return foreignWords.length > 0 && foreignWords.every((word) => /[a-z]/i.test(word));
}

interface ScoredEncoding {
  readonly encoding: TextEncoding;
  readonly confidence: number;
  readonly isCommon: boolean;
}

function scoreEncodings(evidence: Buffer): readonly ScoredEncoding[] {
  return jschardet
    .detectAll(evidence, { detectEncodings: Object.keys(allEncodings), minimumThreshold: 0 })
    .flatMap(({ encoding: name, confidence }) => {
      const encoding = allEncodings[name ?? ''];
      if (name === null || encoding === undefined) return [];
      const bonus = encoding === 'windows1252' ? westernConfidence : 0;
      return { encoding, confidence: confidence + bonus, isCommon: name in commonEncodings };
    });
}

/**
 * jschardet rules out CP949 with Node's decoder, which rejects the characters that Windows adds to EUC-KR,
 * such as 샾 and €. So the text is scored without them.
 */
function scoreExtendedKorean(evidence: Buffer): readonly ScoredEncoding[] {
  if (iconv.decode(evidence, 'euckr').includes('\uFFFD')) return [];
  const text = evidence.toString('latin1');
  const standard = text.replace(/[\x80-\xff]./g, (pair) =>
    /^(?!\xa2[\xe6\xe7])[\xa1-\xfe]{2}/.test(pair) ? pair : '',
  );
  const share = standard.length / text.length;
  return scoreEncodings(Buffer.from(standard, 'latin1'))
    .filter(({ encoding }) => encoding === 'euckr')
    .map((result) => ({ ...result, confidence: result.confidence * share }));
}

/** Detects UTF-16 without a byte order mark. Returns undefined for other data with zero bytes. */
export function detectUtf16(bytes: Buffer): TextEncoding | undefined {
  // jschardet logs a warning if the list lacks its default, which is Windows-1252.
  const { encoding } = jschardet.detect(bytes, {
    detectEncodings: ['utf-16-le', 'utf-16-be', 'Windows-1252'],
  });
  const name = encoding?.toLowerCase().replaceAll('-', '');
  return name === 'utf16le' || name === 'utf16be' ? name : undefined;
}

/**
 * Collects the different phrases that are not ASCII. The numbers and field names of a table or a program
 * would otherwise outweigh them, and jschardet rules out Asian encodings if a few characters keep repeating.
 */
function collectEvidence(phrases: readonly string[]): Buffer {
  const seen = new Set<string>();
  let evidence = '';
  for (const phrase of phrases) {
    const key = phrase.match(/[\x80-\xff]{2,}/g)?.join() ?? phrase;
    if (!seen.has(key)) evidence += `${phrase}\n`;
    seen.add(key);
    if (evidence.length > maxEvidenceBytes) break;
  }
  return Buffer.from(evidence, 'latin1');
}

/** Yields one character per byte. The second byte of an Asian character is never below "@". */
function* listPhrases(blocks: Iterable<Buffer>): Generator<string> {
  let examinedBytes = 0;
  for (const block of blocks) {
    if (isAscii(block)) continue;
    for (const [phrase] of block.toString('latin1').matchAll(/[@-\xff]+(?: [@-\xff]+){0,50}/g)) {
      if (!/[\x80-\xff]/.test(phrase)) continue;
      yield phrase;
      examinedBytes += phrase.length;
      if (examinedBytes > maxExaminedBytes) return;
    }
  }
}

/**
 * Returns true if the text has many valid multi-byte characters, and only a few invalid bytes.
 * @param bytes one character per byte
 */
function isDamagedUtf8(bytes: string): boolean {
  // Encoded replacement characters are valid, and show an earlier conversion to UTF-8.
  if (bytes.includes('\xef\xbf\xbd\xef\xbf\xbd')) return true;
  const text = Buffer.from(bytes, 'latin1').toString();
  const validCount = text.match(/[^\0-\x7f\uFFFD]/gu)?.length ?? 0;
  const invalidCount = text.match(/\uFFFD/g)?.length ?? 0;
  return validCount > 2 * invalidCount;
}
