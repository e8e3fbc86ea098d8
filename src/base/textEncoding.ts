/** The text encodings that Eddy reads, and their names. */

/** The display name for each of VS Code's encoding IDs. `euckr` covers all of Windows code page 949. */
export const encodingNames = {
  utf8: 'UTF-8',
  utf16le: 'UTF-16LE',
  utf16be: 'UTF-16BE',
  euckr: 'EUC-KR',
  shiftjis: 'Shift-JIS',
  eucjp: 'EUC-JP',
  gbk: 'GBK',
  cp950: 'Big5',
  windows1250: 'Windows-1250',
  windows1251: 'Windows-1251',
  windows1252: 'Windows-1252',
  windows1253: 'Windows-1253',
  windows1254: 'Windows-1254',
  windows1255: 'Windows-1255',
  windows1256: 'Windows-1256',
  windows874: 'Windows-874',
  koi8r: 'KOI8-R',
  cp866: 'CP866',
  iso88591: 'ISO-8859-1',
} as const;

export type TextEncoding = keyof typeof encodingNames;

export const textEncodings = Object.keys(encodingNames) as readonly TextEncoding[];

const aliases: ReadonlyMap<string, TextEncoding> = new Map([
  ['windows949', 'euckr'],
  ['windows932', 'shiftjis'],
  ['windows936', 'gbk'],
  ['windows950', 'cp950'],
  ['windows866', 'cp866'],
  ['sjis', 'shiftjis'],
  ['gb2312', 'gbk'],
  ['big5', 'cp950'],
  ['latin1', 'iso88591'],
]);

/** Ignores case and punctuation. A code page can also be written as `cp949` or `ms949`. */
export function findEncoding(name: string): TextEncoding | undefined {
  const id = name
    .toLowerCase()
    .replace(/[-_ ]/g, '')
    .replace(/^(?:cp|ms)/, 'windows');
  return aliases.get(id) ?? textEncodings.find((encoding) => encoding === id);
}
