/** Creates the text of THIRD_PARTY_NOTICES.txt from the list of files that a build has bundled or copied. */
import { readdirSync, readFileSync } from 'node:fs';
import { attributions, type Credit, containedWorks, missingLicences } from './credits.ts';

const introduction =
  'Eddy contains the following third-party material. Each work remains under its own licence.';

/** @param files paths relative to the repository, with forward slashes */
export function createNotices(files: readonly string[]): string {
  const folders = new Set(files.flatMap((file) => /^.*node_modules\/(@[^/]+\/)?[^/]+/.exec(file)?.[0] ?? []));
  const sections = [
    ...[...folders].flatMap(describePackage),
    ...[...new Set(files)].flatMap((file) => describeContainedWorks(file, 'Eddy')),
  ];
  return `${[introduction, ...sections.sort()].join(`\n\n${'='.repeat(80)}\n`)}\n`;
}

/** Returns the section of a package, and one section for each work that it contains. */
function describePackage(folder: string): readonly string[] {
  const { name, version, license, repository } = JSON.parse(readText(`${folder}/package.json`));
  const texts = readdirSync(folder)
    .filter((file) => /^(licen[cs]e|copying|copyright|notice)/i.test(file))
    .sort()
    .map((file) => readText(`${folder}/${file}`));
  const credit = missingLicences[name];
  if (credit !== undefined) texts.push(readLicence(credit));
  if (texts.length === 0) {
    throw new Error(`${name} has no licence file. Add its licence to scripts/build/credits.ts.`);
  }
  const facts = [`Version: ${version}`, `Licence: ${license}`];
  if (repository !== undefined) facts.push(`Source: ${repository.url ?? repository}`);
  const attribution = attributions[name];
  if (attribution !== undefined) facts.push(attribution);
  return [formatSection(name, facts, texts), ...describeContainedWorks(name, name)];
}

function describeContainedWorks(key: string, container: string): readonly string[] {
  return Object.entries(containedWorks[key] ?? {}).map(([name, work]) =>
    formatSection(name, [`Part of: ${container}`, `Licence: ${work.licence}`], [readLicence(work)]),
  );
}

function formatSection(name: string, facts: readonly string[], texts: readonly string[]): string {
  return [[name, ...facts].join('\n'), ...texts].join('\n\n');
}

/** Returns the licence text of an entry in `credits.ts`. The standard terms come from other licence files. */
function readLicence({ licence, copyright, file, header }: Credit): string {
  if (file !== undefined) return readText(file);
  if (header !== undefined)
    return extract(header, /^(\/\/.*\n)+/)
      .replace(/^\/\/ ?/gm, '')
      .trim();
  if (licence === 'MIT') return `${copyright}\n\n${extract('LICENSE', /Permission is hereby granted.*/s)}`;
  if (licence === 'Apache-2.0')
    return `${copyright}\n\n${readText('node_modules/@opentelemetry/api/LICENSE')}`;
  throw new Error(`The terms of ${licence} need a file or a header.`);
}

function extract(file: string, pattern: RegExp): string {
  const [text] = pattern.exec(readText(file)) ?? [];
  if (text === undefined) throw new Error(`${file} no longer contains its licence.`);
  return text;
}

function readText(file: string): string {
  return readFileSync(file, 'utf8').replaceAll('\r\n', '\n').trim();
}
