/** Creates the text of THIRD_PARTY_NOTICES.txt from the list of files that a build has bundled or copied. */
import { readdirSync, readFileSync } from 'node:fs';
import { attributions, containedWorks, missingLicences } from './credits.mjs';

const introduction =
  'Eddy contains the following third-party material. Each work remains under its own licence.';

/** @param files paths relative to the repository, with forward slashes */
export function createNotices(files) {
  const folders = new Set(files.flatMap((file) => /^.*node_modules\/(@[^/]+\/)?[^/]+/.exec(file)?.[0] ?? []));
  const sections = [
    ...[...folders].flatMap(describePackage),
    ...[...new Set(files)].flatMap((file) => describeContainedWorks(file, 'Eddy')),
  ];
  return `${[introduction, ...sections.sort()].join(`\n\n${'='.repeat(80)}\n`)}\n`;
}

/** Returns the section of a package, and one section for each work that it contains. */
function describePackage(folder) {
  const { name, version, license, repository } = JSON.parse(readText(`${folder}/package.json`));
  const texts = readdirSync(folder)
    .filter((file) => /^(licen[cs]e|copying|copyright|notice)/i.test(file))
    .sort()
    .map((file) => readText(`${folder}/${file}`));
  if (name in missingLicences) texts.push(readLicence(missingLicences[name]));
  if (texts.length === 0) {
    throw new Error(`${name} has no licence file. Add its licence to scripts/build/credits.mjs.`);
  }
  const facts = [`Version: ${version}`, `Licence: ${license}`];
  if (repository !== undefined) facts.push(`Source: ${repository.url ?? repository}`);
  if (name in attributions) facts.push(attributions[name]);
  return [formatSection(name, facts, texts), ...describeContainedWorks(name, name)];
}

function describeContainedWorks(key, container) {
  return Object.entries(containedWorks[key] ?? {}).map(([name, work]) =>
    formatSection(name, [`Part of: ${container}`, `Licence: ${work.licence}`], [readLicence(work)]),
  );
}

function formatSection(name, facts, texts) {
  return [[name, ...facts].join('\n'), ...texts].join('\n\n');
}

/** Returns the licence text of an entry in `credits.mjs`. The standard terms come from other licence files. */
function readLicence({ licence, copyright, file, header }) {
  if (file !== undefined) return readText(file);
  if (header !== undefined)
    return /^(\/\/.*\n)+/
      .exec(readText(header))[0]
      .replace(/^\/\/ ?/gm, '')
      .trim();
  const terms = {
    MIT: () => /Permission is hereby granted.*/s.exec(readText('LICENSE'))[0],
    'Apache-2.0': () => readText('node_modules/@opentelemetry/api/LICENSE'),
  };
  return `${copyright}\n\n${terms[licence]()}`;
}

function readText(file) {
  return readFileSync(file, 'utf8').replaceAll('\r\n', '\n').trim();
}
